package dev.suil.cli.library;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import dev.suil.ssh.RunListener;
import dev.suil.testing.Expected;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the API for programs that embed suil. */
@AnalyzeClasses(packages = "dev.suil", importOptions = MainClasses.class)
final class PublicApiTest {

    private static final Path DUMP = Path.of("src/test/resources/public-api.txt");

    private static final Pattern CODE = Pattern.compile("(?s)```java\n.*?```|`[^`\n]+`");

    private static final Pattern PACKAGES = Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?=[A-Z])");

    @ArchTest
    static void signaturesHaveNoInternalOrLibraryTypes(JavaClasses classes) {
        Set<String> wrong = new TreeSet<>();
        api(classes).forEach(type -> {
            Stream.concat(type.getRawSuperclass().stream(), type.getRawInterfaces().stream())
                    .filter(used -> !isAllowed(used))
                    .forEach(used -> wrong.add(type.getName() + " extends " + used.getName()));
            members(type)
                    .forEach(member -> types(member)
                            .flatMap(used -> used.getAllInvolvedRawTypes().stream())
                            .map(JavaClass::getBaseComponentType)
                            .filter(used -> !isAllowed(used))
                            .forEach(used -> wrong.add(member.getFullName() + " has " + used.getName())));
        });
        assertThat(wrong).isEmpty();
    }

    private static boolean isAllowed(JavaClass used) {
        return used.isPrimitive() || used.getName().startsWith("java.") || isApi(used);
    }

    /**
     * Compares the API with a file, so that every change is visible in a diff. After an intended change, regenerate the
     * file with {@code -Dtest=PublicApiTest -Dsuil.rewrite}.
     */
    @ArchTest
    static void apiMatchesTheRecordedFile(JavaClasses classes) throws IOException {
        String now = api(classes).map(PublicApiTest::describe).collect(Collectors.joining("\n"));
        if (Expected.REWRITE) {
            Files.writeString(DUMP, now);
        }
        assertThat(now)
                .as("the public API; if the change is meant, write %s with -Dtest=PublicApiTest -Dsuil.rewrite", DUMP)
                .isEqualTo(Files.readString(DUMP));
    }

    /** A nested type counts as named only on a page that also names the type around it. */
    @ArchTest
    static void everyTypeIsInTheManualOrInTheSignatureOfOneThatIs(JavaClasses classes) throws IOException {
        List<Set<String>> pages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../docs"))) {
            for (Path page : files.filter(file ->
                            file.toString().matches("(?!.*(development|CHANGELOG|CONTRIBUTING|upgrading)).*[.]md"))
                    .toList()) {
                pages.add(CODE.matcher(Files.readString(page))
                        .results()
                        .flatMap(code -> Stream.of(code.group().split("\\W+")))
                        .collect(Collectors.toSet()));
            }
        }
        Deque<JavaClass> open = api(classes)
                .filter(type -> pages.stream()
                        .anyMatch(words -> words.containsAll(List.of(type.getName()
                                .substring(type.getPackageName().length() + 1)
                                .split("[$]")))))
                .collect(Collectors.toCollection(ArrayDeque::new));
        Set<JavaClass> needed = new HashSet<>();
        while (!open.isEmpty()) {
            JavaClass type = open.pop();
            if (isApi(type) && needed.add(type)) {
                signature(type).forEach(open::add);
            }
        }
        assertThat(api(classes).filter(type -> !needed.contains(type)).map(JavaClass::getName))
                .as("public types that no reader of the manual needs")
                .isEmpty();
        assertThat(needed).hasSizeBetween(100, 170);
    }

    /** The types that it extends or permits, and those that its members take, return or throw. */
    private static Stream<JavaClass> signature(JavaClass type) {
        return Stream.of(
                        type.getRawSuperclass().stream(),
                        type.getRawInterfaces().stream(),
                        type.reflect().isSealed() ? type.getSubclasses().stream() : Stream.<JavaClass>empty(),
                        members(type)
                                .flatMap(PublicApiTest::types)
                                .flatMap(used -> used.getAllInvolvedRawTypes().stream()),
                        members(type)
                                .flatMap(member -> member instanceof JavaCodeUnit unit
                                        ? unit.getExceptionTypes().stream()
                                        : Stream.empty()))
                .flatMap(used -> used)
                .map(JavaClass::getBaseComponentType);
    }

    @ArchTest
    static void resultsHaveNoPublicConstructors(JavaClasses classes) {
        assertThat(api(classes)
                        .filter(type -> type.getPackageName().matches("dev[.]suil[.](plan|diff|problem|ssh.*)"))
                        .filter(type ->
                                !type.isAssignableTo(Exception.class) && !type.isAssignableTo(RunListener.class))
                        .filter(type -> type.getConstructors().stream().anyMatch(one -> isVisible(one.getModifiers())))
                        .map(JavaClass::getName))
                .isEmpty();
    }

    @ArchTest
    static void modulesExportExactlyTheApi(JavaClasses classes) throws IOException {
        String descriptors = Files.readString(Path.of("../suil-core/src/main/module/module-info.java"))
                + Files.readString(Path.of("../suil-ssh/src/main/module/module-info.java"));
        assertThat(Pattern.compile("exports (.*);")
                        .matcher(descriptors)
                        .results()
                        .map(found -> found.group(1)))
                .hasSameElementsAs(api(classes)
                        .map(JavaClass::getPackageName)
                        .filter(name -> !name.startsWith("dev.suil.testkit"))
                        .toList());
    }

    private static Stream<JavaClass> api(JavaClasses classes) {
        return classes.stream().filter(PublicApiTest::isApi).sorted(Comparator.comparing(JavaClass::getName));
    }

    private static boolean isApi(JavaClass type) {
        String room = type.getPackageName() + ".";
        return room.startsWith("dev.suil.")
                && !room.contains(".internal.")
                && !room.startsWith("dev.suil.cli.")
                && isVisible(type.getModifiers())
                && type.getEnclosingClass().map(PublicApiTest::isApi).orElse(true);
    }

    private static boolean isVisible(Set<JavaModifier> modifiers) {
        return (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED))
                && !modifiers.contains(JavaModifier.SYNTHETIC);
    }

    private static Stream<JavaMember> members(JavaClass type) {
        return type.getMembers().stream().filter(member -> isVisible(member.getModifiers()));
    }

    private static Stream<JavaType> types(JavaMember member) {
        if (member instanceof JavaCodeUnit unit) {
            return Stream.concat(Stream.of(unit.getReturnType()), unit.getParameterTypes().stream());
        }
        return Stream.of(((JavaField) member).getType());
    }

    /** A type and its members, one per line. */
    private static String describe(JavaClass type) {
        Class<?> known = type.reflect();
        String kind = known.isAnnotation()
                ? "annotation"
                : known.isInterface() ? "interface" : known.isRecord() ? "record" : known.isEnum() ? "enum" : "class";
        List<String> lines = members(type)
                .filter(member -> !isOfEveryType(member, known))
                .map(PublicApiTest::describe)
                .sorted()
                .toList();
        return type.getName() + " (" + kind + ")\n"
                + lines.stream().map(line -> "    " + line + "\n").collect(Collectors.joining());
    }

    private static boolean isOfEveryType(JavaMember member, Class<?> type) {
        return Set.of("equals", "hashCode", "toString").contains(member.getName())
                || type.isEnum() && Set.of("values", "valueOf").contains(member.getName());
    }

    private static String describe(JavaMember member) {
        String text = member instanceof JavaCodeUnit unit
                ? (unit.isConstructor() ? "new" : unit.getName())
                        + unit.getParameterTypes().stream()
                                .map(JavaType::getName)
                                .collect(Collectors.joining(", ", "(", ")"))
                        + (unit.isConstructor()
                                ? ""
                                : ": " + unit.getReturnType().getName())
                : member.getName() + ": " + ((JavaField) member).getType().getName();
        return (member.getModifiers().contains(JavaModifier.STATIC) ? "static " : "")
                + PACKAGES.matcher(text).replaceAll("").replace("$", ".");
    }
}
