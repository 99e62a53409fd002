package dev.suil.internal.types.packages;

import static dev.suil.internal.types.Fixtures.with;

import dev.suil.internal.types.Items;
import dev.suil.internal.types.ReferenceTest;
import dev.suil.internal.types.States;
import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.testing.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class PackageCases implements TypeCases {

    @Override
    public List<Good> good() {
        return List.of(
                new Good(
                        "package",
                        List.of("curl", "g++", "curl"),
                        Map.of(),
                        List.of(new PackageResource(
                                Apt.INSTANCE,
                                List.of("curl", "g++"),
                                new PackageState.Present(),
                                PackageOptions.NONE))),
                new Good(
                        "package",
                        List.of("nginx"),
                        Map.of(
                                "default_release",
                                "sid",
                                "cache_valid_time",
                                "60",
                                "hold",
                                "true",
                                "install_recommends",
                                "no"),
                        List.of(new PackageResource(
                                Apt.INSTANCE,
                                List.of("nginx"),
                                new PackageState.Present(),
                                new PackageOptions(
                                        new IndexFields(Optional.empty(), Optional.of(60L)),
                                        Optional.of("sid"),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(true),
                                        Optional.of(false),
                                        false,
                                        false)))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("package", "curl", Map.of("purge", "true"), "absent: true"),
                new Bad("package", "curl", Map.of("autoremove", "true"), "autoremove of upgrade"),
                new Bad("package", "curl", Map.of("hold", "true", "absent", "true"), "hold cannot be used"),
                new Bad("package", "curl", Map.of("url", "https://x/y.deb"), "needs a checksum"),
                new Bad("package", "curl", Map.of("default_release", "-x"), "name of a release"),
                new Bad("package", "curl", Map.of("debconf", Map.of("a b", "c")), "questions with answers"),
                new Bad("package", "curl", Map.of("debconf", Map.of("a/b", "c\nd")), "one line"),
                new Bad("package", "curl=7.1", Map.of(), "use the field version"),
                new Bad("package", "curl-", Map.of(), "is not a valid package name"),
                new Bad("package", "-o=x", Map.of(), "is not a valid package name"),
                new Bad("package", "a b", Map.of(), "for several packages, write [a, b]"),
                new Bad("package", "curl", Map.of("version", "1", "latest", "true"), "cannot be used together"),
                new Bad("package", "curl", Map.of("version", "1 2"), "version takes"),
                new Bad("package", "curl", Map.of(), "gentoo", List.of("gentoo", "debian")),
                new Bad("package", "curl", Map.of("version", "8.0"), "arch", List.of("one version")),
                new Bad(
                        "package",
                        "curl",
                        Map.of("update_cache", "true"),
                        "suse",
                        List.of("supports only version, latest and absent")));
    }

    @Override
    public List<Case> plans() {
        return List.of(
                new Case(
                        "partly installed list of packages, in one transaction",
                        new PackageResource(
                                Apt.INSTANCE,
                                List.of("curl", "nginx", "awk", "git"),
                                new PackageState.Present(),
                                PackageOptions.NONE),
                        apt(Map.of(
                                "curl",
                                new PackageStatus(true, "7.0", null, null),
                                "nginx",
                                new PackageStatus(false, null, null, null),
                                "awk",
                                new PackageStatus(false, null, "mawk", null),
                                "git",
                                new PackageStatus(false, null, null, null))),
                        List.of("nginx: absent -> installed", "git: absent -> installed"),
                        List.of("install nginx, git")),
                new Case(
                        "package that was installed as a dependency",
                        new PackageResource(
                                Apt.INSTANCE, List.of("curl"), new PackageState.Present(), PackageOptions.NONE),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, null, false, true, false, "", false))),
                        List.of("curl: installed as a dependency -> manually installed"),
                        List.of("mark as manually installed: curl")),
                new Case(
                        "newest version of a package that is held",
                        new PackageResource(
                                Apt.INSTANCE, List.of("curl"), new PackageState.Latest(), PackageOptions.NONE),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, "7.1", true))),
                        List.of(),
                        List.of()),
                new Case(
                        "package after an interruption",
                        new PackageResource(
                                Apt.INSTANCE, List.of("curl"), new PackageState.Version("7.1"), PackageOptions.NONE),
                        with(
                                apt(Map.of("curl", new PackageStatus(true, "7.0", null, null))),
                                DpkgInterrupted.FACT,
                                true),
                        List.of("dpkg: interrupted -> configured", "curl: 7.0 -> 7.1"),
                        List.of("finish interrupted dpkg operations", "install curl=7.1")),
                new Case(
                        "package of which a newer version is known",
                        new PackageResource(
                                Apt.INSTANCE, List.of("curl"), new PackageState.Latest(), PackageOptions.NONE),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, "7.1"))),
                        List.of("curl: 7.0 -> 7.1"),
                        List.of("install curl")),
                new Case(
                        "package that apt has never heard of",
                        new PackageResource(
                                Apt.INSTANCE, List.of("crul"), new PackageState.Present(), PackageOptions.NONE),
                        with(
                                apt(Map.of("crul", new PackageStatus(false, null, null, null))),
                                AptUnlisted.of("crul"),
                                true),
                        List.of("crul: absent -> installed, if a newer package index has it"),
                        List.of("install crul")),
                new Case(
                        "package that others need, to be removed with one of them",
                        new PackageResource(
                                Apt.INSTANCE, List.of("perl", "git"), new PackageState.Absent(), PackageOptions.NONE),
                        with(
                                apt(Map.of(
                                        "perl",
                                        new PackageStatus(true, "5.36", null, null),
                                        "git",
                                        new PackageStatus(true, "2.39", null, null))),
                                AptDependents.of("perl"),
                                new AptDependents.Names(Set.of("git", "exim4"))),
                        List.of(
                                "perl: 5.36 -> absent",
                                "exim4: installed -> absent, since it needs perl",
                                "git: 2.39 -> absent"),
                        List.of("remove perl, git")),
                new Case(
                        "package whose installation was interrupted, to be removed",
                        new PackageResource(
                                Apt.INSTANCE, List.of("curl"), new PackageState.Absent(), PackageOptions.NONE),
                        apt(Map.of("curl", new PackageStatus(false, "7.0", null, null))),
                        List.of("curl: 7.0, half installed -> absent"),
                        List.of("remove curl")),
                new Case(
                        "newest version that only a new package index has",
                        packages("curl", Map.of("latest", "true", "cache_valid_time", "3600")),
                        apt(new PackageStatus(true, "7.0", null, "7.1"), 3600L),
                        List.of("curl: 7.0 -> 7.1"),
                        List.of("install curl")),
                new Case(
                        "newest version, but the repositories cannot be reached",
                        packages("curl", Map.of("latest", "true", "update_cache", "true")),
                        apt(new PackageStatus(true, "7.0", null, PackageStatus.NEWEST), 0L),
                        List.of("curl: 7.0 -> the newest version"),
                        List.of("install curl")),
                new Case(
                        "new package that is to be held",
                        packages("curl", Map.of("hold", "true")),
                        apt(Map.of("curl", new PackageStatus(false, null, null, null))),
                        List.of("curl: absent -> installed", "curl: not held -> held"),
                        List.of("install curl")),
                new Case(
                        "other version of a package that suil holds",
                        packages("curl", Map.of("hold", "true", "version", "7.1")),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, null, true))),
                        List.of("curl: 7.0 -> 7.1"),
                        List.of("install curl=7.1")),
                new Case(
                        "held package that is to be released and upgraded",
                        packages("curl", Map.of("hold", "false", "latest", "true")),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, "7.1", true))),
                        List.of("curl: 7.0 -> 7.1", "curl: held -> not held"),
                        List.of("release curl", "install curl")),
                new Case(
                        "configuration of a package that was removed, to be purged",
                        packages("curl", Map.of("absent", "true", "purge", "true")),
                        apt(Map.of("curl", new PackageStatus(false, null, null, null, false, false, true, "", false))),
                        List.of("curl: configuration files -> purged"),
                        List.of("remove curl")),
                new Case(
                        "package to be removed with dependencies that nothing else needs",
                        packages("jq", Map.of("absent", "true", "autoremove", "true")),
                        with(
                                with(
                                        apt(Map.of("jq", new PackageStatus(true, "1.6", null, null))),
                                        AptDependents.of("jq"),
                                        new AptDependents.Names(Set.of("yq"))),
                                AptDependents.withUnneeded(List.of("jq")),
                                new AptDependents.Names(Set.of("yq", "libjq1"))),
                        List.of(
                                "jq: 1.6 -> absent",
                                "yq: installed -> absent, since it needs jq",
                                "libjq1: installed -> absent, since no package needs it"),
                        List.of("remove jq")));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(
                new Sample<>(
                        AptPackages.INSTANCE,
                        List.of(
                                new AptKey("curl", PackageIndex.OWN),
                                new AptKey("libc6", null),
                                new AptKey("libc6:i386", null),
                                new AptKey("adduser:amd64", null),
                                new AptKey("vim", null),
                                new AptKey("awk", null),
                                new AptKey("half", null)),
                        """
                        arch\tamd64
                        is\tadduser\tall\tinstalled\t3.134
                        is\tcurl\tamd64\tinstalled\t7.88.1-10
                        is\thalf\tamd64\thalf-configured\t1
                        is\tlibc6\tamd64\tinstalled\t2.36-9
                        is\tlibc6\ti386\tinstalled\t2.36-8
                        is\tvim\tamd64\tconfig-files\t9
                        provides\tawk\tmawk
                        held\tlibc6\ti386
                        candidate\town\tcurl\t7.88.1-11
                        end
                        """,
                        Map.of(
                                new AptKey("curl", PackageIndex.OWN),
                                new PackageStatus(true, "7.88.1-10", null, "7.88.1-11"),
                                new AptKey("libc6", null),
                                new PackageStatus(true, "2.36-9", null, null),
                                new AptKey("libc6:i386", null),
                                new PackageStatus(true, "2.36-8", null, null, true),
                                new AptKey("adduser:amd64", null),
                                new PackageStatus(true, "3.134", null, null),
                                new AptKey("vim", null),
                                new PackageStatus(false, null, null, null, false, false, true, "", false),
                                new AptKey("awk", null),
                                new PackageStatus(false, null, "mawk", null),
                                new AptKey("half", null),
                                new PackageStatus(false, "1", null, null))),
                new Sample<>(
                        AptUnlisted.INSTANCE,
                        List.of("curl", "crul"),
                        "crul\nend\n",
                        Map.of("curl", false, "crul", true)),
                new Sample<>(
                        AptPackages.INSTANCE,
                        List.of(
                                new AptKey("curl", new PackageIndex(60L, null)),
                                new AptKey("curl", new PackageIndex(60L, "sid"))),
                        "arch\tamd64\ncandidate\t60\tcurl\t8\nunknown\t60 sid\nend\n",
                        Map.of(
                                new AptKey("curl", new PackageIndex(60L, null)),
                                new PackageStatus(false, null, null, "8"),
                                new AptKey("curl", new PackageIndex(60L, "sid")),
                                new PackageStatus(false, null, null, PackageStatus.NEWEST))),
                new Sample<>(
                        AptDependents.INSTANCE,
                        List.of(
                                new AptDependents.Key(List.of("perl"), false),
                                new AptDependents.Key(List.of("jq", "curl"), true)),
                        "with perl\ngit\nperl\nwith jq curl\njq\nlibjq1\nend\n",
                        Map.of(
                                new AptDependents.Key(List.of("perl"), false),
                                new AptDependents.Names(Set.of("git")),
                                new AptDependents.Key(List.of("jq", "curl"), true),
                                new AptDependents.Names(Set.of("libjq1")))),
                new Sample<>(
                        PackageList.DNF,
                        List.of(
                                new PackageKey("make", true, null),
                                new PackageKey("kernel", false, null),
                                new PackageKey("glibc.i686", false, null),
                                new PackageKey("mta", false, null),
                                new PackageKey("tree", true, null)),
                        """
                        is\tkernel\t5.14.0-1
                        is\tkernel\t5.14.0-2
                        is\tmake\t3.82-24.el7
                        is\tglibc.i686\t2.34-1
                        provides\tmta\tpostfix
                        candidate\tmake\t3.82-25.el7
                        end
                        """,
                        Map.of(
                                new PackageKey("make", true, null),
                                new PackageStatus(true, "3.82-24.el7", null, "3.82-25.el7"),
                                new PackageKey("kernel", false, null),
                                new PackageStatus(true, "5.14.0-2", null, null),
                                new PackageKey("glibc.i686", false, null),
                                new PackageStatus(true, "2.34-1", null, null),
                                new PackageKey("mta", false, null),
                                new PackageStatus(false, null, "postfix", null),
                                new PackageKey("tree", true, null),
                                new PackageStatus(false, null, null, null))),
                new Sample<>(DpkgInterrupted.INSTANCE, List.of("dpkg"), "yes\n", Map.of("dpkg", true)));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(new Mistake(
                PackageResource.of("debian", List.of("curl"), new PackageState.Version("99")),
                "no package index has version 99 of curl",
                null));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        Object key = fact.key();
        if (fact.source() instanceof AptPackages) {
            return new PackageStatus(
                    key.toString().equals("curl"), key.toString().equals("curl") ? "7" : null, null, null);
        } else if (fact.source() instanceof DpkgInterrupted) {
            return false;
        } else if (fact.source() instanceof AptUnlisted) {
            return false;
        } else if (fact.source() instanceof AptVersions) {
            return false;
        }
        return null;
    }

    @Override
    public List<Arbitrary<States.Case>> generated() {
        return List.of(packages(), options());
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof DpkgInterrupted || fact.source() instanceof AptUnlisted) {
            return Arbitraries.of(true, false);
        } else if (fact.source() instanceof AptPackages) {
            return packageStates(((AptKey) fact.key()).candidate());
        } else if (fact.source() instanceof AptDependents) {
            return Arbitraries.of("curl", "g++", "other").set().ofMaxSize(2).map(AptDependents.Names::new);
        }
        return null;
    }

    @Override
    public boolean hasNothingToForce(Resource resource, Facts facts) {
        return isProvidedByAnother(resource, facts);
    }

    /** Facts for packages that apt knows and that no other package needs. */
    private static Map<Fact<?, ?>, Object> apt(Map<String, PackageStatus> packages) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>(Map.of(DpkgInterrupted.FACT, false));
        packages.forEach((name, status) -> {
            facts.put(new Fact<>(AptPackages.INSTANCE, new AptKey(name, PackageIndex.OWN)), status);
            facts.put(new Fact<>(AptPackages.INSTANCE, new AptKey(name, IndexFields.UNSET.newest(null))), status);
            facts.put(new Fact<>(AptPackages.INSTANCE, new AptKey(name, null)), status);
            facts.put(AptUnlisted.of(name), false);
            facts.put(AptDependents.of(name), new AptDependents.Names(Set.of()));
        });
        return facts;
    }

    /** Facts for curl, with the newest version from an index that is at most {@code age} seconds old. */
    private static Map<Fact<?, ?>, Object> apt(PackageStatus curl, long age) {
        Fact<?, ?> fact = new Fact<>(AptPackages.INSTANCE, new AptKey("curl", new PackageIndex(age, null)));
        return with(apt(Map.of("curl", curl)), fact, curl);
    }

    static Resource packages(String name, Map<String, Object> fields) {
        return Items.declare("package", List.of(name), fields, ReferenceTest.DEBIAN)
                .get(0);
    }

    private static boolean isProvidedByAnother(Resource resource, Facts facts) {
        return resource instanceof PackageResource packages
                && packages.names().stream().allMatch(name -> {
                    boolean latest = packages.wanted() instanceof PackageState.Latest;
                    PackageStatus is = facts.get(packages.manager()
                            .fact(name, latest ? packages.options().newest() : null));
                    return is.provider() != null && !is.installed();
                });
    }

    private static Arbitrary<States.Case> packages() {
        return States.ofEach(Combinators.combine(
                        Arbitraries.of("curl", "g++", "libc6:i386")
                                .list()
                                .ofMinSize(1)
                                .ofMaxSize(3),
                        Arbitraries.<PackageState>of(
                                new PackageState.Present(),
                                new PackageState.Latest(),
                                new PackageState.Absent(),
                                new PackageState.Version("1.2-3"),
                                new PackageState.Version("1.*")))
                .as((names, wanted) -> new PackageResource(Apt.INSTANCE, names, wanted, PackageOptions.NONE)));
    }

    private static Arbitrary<States.Case> options() {
        return States.ofEach(Arbitraries.of(
                        Map.<String, Object>of("hold", "true"),
                        Map.<String, Object>of("hold", "false", "latest", "true", "update_cache", "true"),
                        Map.<String, Object>of("absent", "true", "purge", "true"),
                        Map.<String, Object>of("absent", "true", "autoremove", "true"))
                .map(fields -> Items.declare("package", List.of("curl", "g++"), fields, ReferenceTest.DEBIAN)
                        .get(0)));
    }

    private static Arbitrary<PackageStatus> packageStates(boolean candidate) {
        return Combinators.combine(
                        Arbitraries.of("1.0-1", "1.2-3", "2.0-1").injectNull(0.4),
                        Arbitraries.of("other").injectNull(0.7),
                        Arbitraries.of("1.2-3", "2.0-1").injectNull(0.3))
                .flatAs((version, provider, newest) -> Arbitraries.of(true, true, false)
                        .map(whole -> new PackageStatus(
                                version != null && whole,
                                version,
                                provider,
                                candidate ? newest : null,
                                false,
                                false,
                                version == null && whole,
                                "",
                                false)));
    }
}
