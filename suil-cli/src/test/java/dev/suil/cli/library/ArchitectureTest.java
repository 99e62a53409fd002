package dev.suil.cli.library;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMembers;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.suil.OpenWorkspace;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.support.problem.StoredFormat;
import dev.suil.resource.Resource;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Checks which packages may depend on each other. {@code docs/development/architecture.md} explains why. */
@AnalyzeClasses(packages = "dev.suil", importOptions = MainClasses.class)
final class ArchitectureTest {

    /** The top-level internal packages of the core, lowest first. Each uses only those before it. */
    private static final List<String> STACK = List.of(
            "support",
            "secret",
            "yaml",
            "files",
            "template",
            "binding",
            "workspace",
            "json",
            "resolve",
            "statefolder",
            "step",
            "types",
            "module",
            "host",
            "state",
            "prune",
            "plan",
            "schema",
            "validate",
            "moduletest",
            "diff",
            "importer",
            "open");

    private static final String REPORT = "dev.suil.ssh.internal.report";

    private static final String NIXOS = "dev\\.suil\\.internal\\..*\\.(Nixos|BuiltSystem).*";

    /** Classes in java.net that only name a location or load classes. They do not connect to anything by themselves. */
    private static final Set<String> NAMES_OF_PLACES = Set.of(
            "URI",
            "URL",
            "URLClassLoader",
            "URLEncoder",
            "URLDecoder",
            "JarURLConnection",
            "URISyntaxException",
            "MalformedURLException",
            "InetAddress",
            "UnknownHostException");

    @ArchTest
    static final ArchRule onlyTheYamlPackageUsesTheYamlLibrary = onlyIn("org.snakeyaml..", "dev.suil.internal.yaml..");

    @ArchTest
    static final ArchRule onlyTheSecretPackageUsesTheAgeLibrary =
            onlyIn("com.exceptionfactory.jagged..", "dev.suil.internal.secret..");

    @ArchTest
    static final ArchRule onlyTheMinaTransportAndTheEmbeddedNodeUseTheSshLibrary =
            onlyIn("org.apache.sshd..", "dev.suil.ssh.internal.transport.mina..", "dev.suil.testkit..");

    @ArchTest
    static final ArchRule onlyTheArgumentsPackageUsesPicocli = onlyIn("picocli..", "dev.suil.cli.arguments..");

    @ArchTest
    static final ArchRule onlyOneClassSetsUpADecoder = noClasses()
            .that()
            .doNotHaveSimpleName("Utf8")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(CharsetDecoder.class)
            .orShould()
            .callMethod(Charset.class, "newDecoder");

    /** A template can name UTF-16 for Base64. Nothing else may try it. */
    @ArchTest
    static final ArchRule nothingGuessesAnEncoding = noClasses()
            .that()
            .doNotHaveSimpleName("TextFilters")
            .should()
            .accessField(StandardCharsets.class, "UTF_16")
            .orShould()
            .accessField(StandardCharsets.class, "UTF_16LE")
            .orShould()
            .accessField(StandardCharsets.class, "UTF_16BE");

    @ArchTest
    static final ArchRule onlyTestsNeedJqwik =
            noClasses().should().dependOnClassesThat().resideInAPackage("net.jqwik..");

    @ArchTest
    static final ArchRule onlyTheNixPackageKnowsTheNixosType = noClasses()
            .that()
            .resideOutsideOfPackages("dev.suil.internal.types..", "dev.suil.ssh.internal.nix")
            .and()
            .haveNameNotMatching(NIXOS)
            .should()
            .dependOnClassesThat()
            .haveNameMatching(NIXOS);

    @ArchTest
    static final ArchRule onlySuilRunConnectsNixToTheEngine = noClasses()
            .that()
            .resideInAPackage("dev.suil.ssh.internal..")
            .and()
            .resideOutsideOfPackage("dev.suil.ssh.internal.nix")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.suil.ssh.internal.nix");

    @ArchTest
    static final ArchRule coreOpensNoConnection = noClasses()
            .that(belongTo("suil-core"))
            .should()
            .dependOnClassesThat(describe(
                    "reach the network",
                    used -> used.getPackageName().startsWith("java.net.http")
                            || (used.getPackageName().equals("java.net")
                                    && !NAMES_OF_PLACES.contains(
                                            used.getBaseComponentType().getSimpleName()))
                            || used.getName().matches("java\\.nio\\.channels\\.\\w*(Socket|Datagram)\\w*")));

    @ArchTest
    static final ArchRule coreStartsNoProcess = noClasses()
            .that(belongTo("suil-core"))
            .should()
            .dependOnClassesThat()
            .haveNameMatching("java\\.lang\\.(Process|ProcessBuilder|ProcessHandle)(\\$.*)?")
            .orShould()
            .callMethodWhere(describe(
                    "that runs a program or ends this one",
                    call -> call.getTargetOwner().isEquivalentTo(Runtime.class)
                            && !call.getName().matches("getRuntime|maxMemory")));

    @ArchTest
    static final ArchRule coreDoesNotDependOnOtherModules = noClasses()
            .that(belongTo("suil-core"))
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.suil.ssh..", "dev.suil.cli..", "dev.suil.testkit.."));

    @ArchTest
    static final ArchRule sshDoesNotDependOnHigherModules = noClasses()
            .that(belongTo("suil-ssh"))
            .should()
            .dependOnClassesThat(resideInAnyPackage("dev.suil.cli..", "dev.suil.testkit.."));

    @ArchTest
    static final ArchRule librariesDoNotPrint =
            noClasses().that().resideOutsideOfPackage("dev.suil.cli..").should(ACCESS_STANDARD_STREAMS);

    @ArchTest
    static final ArchRule onlyMainEndsTheProcess = noClasses()
            .that()
            .doNotHaveFullyQualifiedName("dev.suil.cli.Main")
            .should()
            .callMethod(System.class, "exit", int.class)
            .orShould()
            .callMethod(Runtime.class, "halt", int.class);

    @ArchTest
    static final ArchRule noStateIsKeptInStaticFields =
            fields().that().areStatic().should().beFinal().because("two runs in one program must not share state");

    /** A static field that can change must be listed here, and nothing in it may come from a workspace. */
    @ArchTest
    static void noStaticFieldCanRememberAWorkspace(JavaClasses classes) throws ReflectiveOperationException {
        assertThat(StaticState.fields(classes))
                .containsExactlyInAnyOrder(
                        // constants that are filled once
                        "AnsibleVariables.ALL",
                        "CacheFolder.PRIVATE",
                        "ExpectedFacts.STATE",
                        "Identities.NONE",
                        "KeyDescriptions.TEXTS",
                        "ModuleScope.ALWAYS",
                        "OfflineHost.FACTS",
                        "Rendered.NOTHING",
                        "TagForms.NONE",
                        // suil's own files, as they are needed
                        "Bundled.SCRIPTS",
                        "ReadyModules.ALL",
                        "Messages.TEXTS",

                        // set only during one call
                        "CallerThread.WAITING",

                        // facts of the process
                        "CompiledCache.TEMPORARY",
                        "ClassPath.OF_PROCESS",
                        "HostLock.RUNNING",
                        "LoginQueue.OF_PROCESS");
    }

    @ArchTest
    static final ArchRule internalPackagesOfCoreAreFreeOfCycles =
            slices().matching("dev.suil.internal.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule internalPackagesOfSshAreFreeOfCycles =
            slices().matching("dev.suil.ssh.internal.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule packagesOfTheCommandLineAreFreeOfCycles =
            slices().matching("dev.suil.cli.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule openWorkspaceDoesNotCallItsImplementation = noClasses()
            .that()
            .belongToAnyOf(OpenWorkspace.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.suil.internal..");

    @ArchTest
    static final ArchRule packagesBelowOpenWorkspaceDoNotCallBack = noClasses()
            .that()
            .resideInAPackage("dev.suil.internal..")
            .and()
            .resideOutsideOfPackage("dev.suil.internal.open")
            .should()
            .dependOnClassesThat()
            .haveNameMatching("dev[.]suil[.](OpenWorkspace|Suil|internal[.]open[.].*)");

    @ArchTest
    static final ArchRule importsHaveOneEntryPoint =
            onlyIn("dev.suil.internal.importer.*..", "dev.suil.internal.importer..");

    /** Counts compiled references, so a class that is used without an import counts too. */
    @ArchTest
    static void commandLineUsesFewInternalClasses(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(belongTo("suil-cli"))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(used ->
                                used.getTargetClass().getBaseComponentType().getName())
                        .filter(name -> name.startsWith("dev.suil.") && name.contains(".internal."))
                        .map(name -> name.replaceFirst("[$].*", ""))
                        .distinct())
                .as("internal classes in the command line; what other programs need too belongs in the API")
                .hasSizeBetween(1, 38);
    }

    @ArchTest
    static void fewPlacesOutsideTheTypesAskForTheClassOfAResource(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(type -> !topLevelPackage(type).equals("types"))
                        .flatMap(type -> type.getInstanceofChecks().stream())
                        .filter(check -> topLevelPackage(check.getRawType()).equals("types")
                                && check.getRawType().isAssignableTo(Resource.class)
                                && !check.getRawType().isInterface())
                        .map(check -> check.getSourceCodeLocation().toString()))
                .as("checks for a concrete class; give BuiltInResource a method instead, and lower this number")
                .hasSizeBetween(1, 94);
    }

    @ArchTest
    static void packagesOfCoreFormAStack(JavaClasses classes) {
        List<JavaClass> stacked = classes.stream()
                .filter(type -> !topLevelPackage(type).isEmpty())
                .toList();
        assertThat(stacked.stream().map(ArchitectureTest::topLevelPackage).distinct())
                .containsExactlyInAnyOrderElementsOf(STACK);
        assertThat(stacked.stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> STACK.indexOf(topLevelPackage(use.getTargetClass()))
                                > STACK.indexOf(topLevelPackage(use.getOriginClass())))
                        .map(Dependency::getDescription))
                .as("uses of a package that is higher in the stack")
                .isEmpty();
    }

    /** A name stands for its package. Outside the package's own part of the tree, it also stands for those below it. */
    @ArchTest
    static void everyPackageImportsOnlyWhatItsDescriptionAllows(JavaClasses classes) throws IOException {
        Map<String, String> roots = Map.of(
                "suil-core", "dev.suil.internal", "suil-ssh", "dev.suil.ssh.internal", "suil-cli", "dev.suil.cli");
        Set<String> wrong = new TreeSet<>();
        for (Map.Entry<String, String> root : roots.entrySet()) {
            Path top = Path.of(
                    "..", root.getKey(), "src/main/java", root.getValue().replace('.', '/'));
            Pattern imports = Pattern.compile("(?m)^import (?:static )?" + root.getValue() + "[.]([a-z.]+)[.][A-Z]");
            try (Stream<Path> files = Files.walk(top)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String own = top.relativize(file.getParent()).toString().replace('/', '.');
                    String info = Files.readString(file.resolveSibling("package-info.java"));
                    assertThat(info).contains("May use:");
                    List<String> allowed = List.of(info.replaceFirst("(?s).*May use:(.*?)[.]\\s+[*]/.*", "$1")
                            .split("[\\s*,]+"));
                    imports.matcher(Files.readString(file))
                            .results()
                            .map(found -> found.group(1))
                            .filter(used -> !used.equals(own) && !allowed.contains(used))
                            .filter(used -> part(used).equals(part(own)) || !allowed.contains(part(used)))
                            .forEach(used -> wrong.add(own + " uses " + used + " in " + file.getFileName()));
                }
            }
        }
        assertThat(wrong)
                .as("imports that the package-info.java does not allow")
                .isEmpty();
    }

    private static String part(String name) {
        return name.split("[.]", 2)[0];
    }

    @ArchTest
    static void everyPackageIsNullMarked(JavaClasses classes) {
        assertThat(classes.stream().map(JavaClass::getPackage).distinct())
                .allSatisfy(pkg -> assertThat(pkg.isAnnotatedWith(NullMarked.class))
                        .as("%s is @NullMarked", pkg.getName())
                        .isTrue());
    }

    @ArchTest
    static void topLevelClassesHaveUniqueNames(JavaClasses classes) {
        assertThat(classes.stream()
                        .filter(JavaClass::isTopLevelClass)
                        .map(JavaClass::getSimpleName)
                        .filter(name -> !name.equals("package-info")))
                .doesNotHaveDuplicates();
    }

    @ArchTest
    static void allModulesAreChecked(JavaClasses classes) {
        assertThat(List.of("suil-core", "suil-ssh", "suil-testkit", "suil-cli"))
                .allSatisfy(module -> assertThat(classes.stream().anyMatch(belongTo(module)))
                        .as(module)
                        .isTrue());
    }

    @ArchTest
    static final ArchRule onlyTheReadersOfStoredFilesAskForTheirFormat = noClasses()
            .that()
            .resideOutsideOfPackage("..stored")
            .and()
            .doNotBelongToAnyOf(StoredFormat.class)
            .should()
            .callMethodWhere(describe(
                    "that tells formats or versions apart",
                    call -> call.getTargetOwner().getSimpleName().matches("StoredFormat|SavedPlan")
                            && call.getName().matches("format|suil|isOlder")));

    @ArchTest
    static final ArchRule onlyTheRowsOfAPlanReachAMask = noClasses()
            .that()
            .resideOutsideOfPackage("dev.suil.internal.plan.show")
            .and()
            .doNotBelongToAnyOf(PlainSecretMask.class)
            .should()
            .callMethodWhere(describe(
                    "that masks",
                    call -> call.getTargetOwner().getSimpleName().matches("PlainSecretMask|PrivateDiff|MaskedDiff")))
            .because("two places that mask will differ");

    @ArchTest
    static final ArchRule readersOfAPlanGetOnlyItsRows = noClasses()
            .that()
            .resideInAnyPackage(
                    REPORT,
                    "dev.suil.ssh.internal.event",
                    "dev.suil.ssh.internal.stored",
                    "dev.suil.plan",
                    "dev.suil.diff",
                    "dev.suil.cli..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*[.](NodeWork|ModuleWork|PlannedResource|StepChange|DeclaredResource)")
            .because("these have the unmasked values");

    @ArchTest
    static final ArchRule nothingIsDeprecated = noMembers().should().beAnnotatedWith(Deprecated.class);

    @ArchTest
    static final ArchRule noTypeIsDeprecated = noClasses().should().beAnnotatedWith(Deprecated.class);

    @ArchTest
    static final ArchRule reportsUseNoType = noClasses()
            .that()
            .resideInAPackage(REPORT)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.suil.internal.types..", "dev.suil.internal.state..", "dev.suil.internal.prune");

    /** The compiler puts a text that is compared into the class, where no rule can see it. */
    @ArchTest
    static void reportsKnowNoTypeByNameAndTakeNoTextApart(JavaClasses classes) throws IOException {
        String types = TypeRecord.installed().stream().map(TypeRecord::name).collect(Collectors.joining("|"));
        // A noun after a number is only counted.
        Pattern guess = Pattern.compile("(?<!, |\\\\)\"(" + types
                + "|leftover) ?\"|\\.split\\(|type\\(\\)\\s*\\.(equals|matches|startsWith)\\(");
        try (Stream<Path> files = Files.list(Path.of("../suil-ssh/src/main/java", REPORT.replace('.', '/')))) {
            assertThat(files.filter(Files::isRegularFile).toList())
                    .hasSizeGreaterThan(10)
                    .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContainPattern(guess));
        }
    }

    /** The package directly below {@code dev.suil.internal}; empty for other classes. */
    private static String topLevelPackage(JavaClass type) {
        String name = type.getBaseComponentType().getName();
        return name.startsWith("dev.suil.internal.") ? name.split("[.]", 5)[3] : "";
    }

    private static ArchRule onlyIn(String library, String... packages) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(packages)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library);
    }

    /** Classes that a Maven module produced, from its folder or its jar. */
    private static DescribedPredicate<JavaClass> belongTo(String module) {
        return describe(
                "belong to " + module,
                type -> type.getSource()
                        .map(source -> folderAndJar(source.getUri(), module))
                        .orElse(false));
    }

    private static boolean folderAndJar(URI place, String module) {
        String text = place.toString();
        return text.contains("/" + module + "/target/") || text.contains("/" + module + "-");
    }
}
