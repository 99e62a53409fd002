package dev.suil.internal.types;

import dev.suil.internal.types.account.GroupsSource;
import dev.suil.internal.types.account.GroupsSource.Group;
import dev.suil.internal.types.account.ShadowSource;
import dev.suil.internal.types.account.SshFiles;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserKey;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.base.CommandChecks;
import dev.suil.internal.types.base.CommandOutput;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.FollowedFiles;
import dev.suil.internal.types.base.Ident;
import dev.suil.internal.types.base.MountPoints;
import dev.suil.internal.types.base.Mounts;
import dev.suil.internal.types.base.Trees;
import dev.suil.internal.types.base.Triggers;
import dev.suil.internal.types.database.DatabaseEntries;
import dev.suil.internal.types.database.DatabaseEntries.Entry;
import dev.suil.internal.types.network.Certificates;
import dev.suil.internal.types.network.Certificates.Certificate;
import dev.suil.internal.types.packages.AptDependents;
import dev.suil.internal.types.packages.AptKey;
import dev.suil.internal.types.packages.AptPackages;
import dev.suil.internal.types.packages.AptUnlisted;
import dev.suil.internal.types.packages.AptUpgrades;
import dev.suil.internal.types.packages.DpkgInterrupted;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.packages.PackageUpgrades;
import dev.suil.internal.types.service.OpenRcService;
import dev.suil.internal.types.service.OpenRcServices;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.internal.types.source.GitTrees;
import dev.suil.internal.types.system.Alternatives;
import dev.suil.internal.types.system.Hostnames;
import dev.suil.internal.types.system.Locales;
import dev.suil.internal.types.system.Sysctls;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.Trigger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Arbitrary node states: for each fact that a resource reads, any answer that its source could give. */
final class States {

    private static final Map<String, Long> IDS = Map.of("root", 0L, "www-data", 33L, "ann", 1000L);

    private States() {}

    /** A resource, and a node in any state. */
    record Case(Resource resource, Facts facts) {}

    /** {@code resource} on a node in any state. */
    static Arbitrary<Case> of(Resource resource) {
        Arbitrary<Map<Fact<?, ?>, Object>> answers = Arbitraries.just(Map.of());
        for (Fact<?, ?> fact : resource.reads()) {
            answers = Combinators.combine(answers, answer(fact)).as((known, answer) -> {
                Map<Fact<?, ?>, Object> more = new HashMap<>(known);
                more.put(fact, answer);
                return more;
            });
        }
        return answers.map(known -> new Case(resource, Facts.of(known)));
    }

    private static Arbitrary<?> answer(Fact<?, ?> fact) {
        if (fact.source() instanceof FilesSource) {
            return files(((FileKey) fact.key()).digest());
        } else if (fact.source() instanceof FollowedFiles) {
            return files(((FileKey) fact.key()).digest()).filter(file -> file.type() != FileState.Type.LINK);
        } else if (fact.source() instanceof CommandChecks
                || fact.source() instanceof DpkgInterrupted
                || fact.source() instanceof AptUnlisted) {
            return Arbitraries.of(true, false);
        } else if (fact.source() instanceof AptPackages) {
            return packages(((AptKey) fact.key()).candidate());
        } else if (fact.source() instanceof SystemdUnits) {
            return units();
        } else if (fact.source() instanceof OpenRcServices) {
            return services();
        } else if (fact.source() instanceof UsersSource) {
            return users(((UserKey) fact.key()).password());
        } else if (fact.source() instanceof GroupsSource) {
            return Arbitraries.of(Group.ABSENT, new Group(true, 1000L), new Group(true, 2000L));
        }
        return more(fact);
    }

    private static Arbitrary<?> more(Fact<?, ?> fact) {
        if (fact.source() instanceof Locales) {
            return Arbitraries.of(true, false);
        } else if (fact.source() instanceof CommandOutput) {
            return Arbitraries.of("same\n", "").map(CommandOutput.Output::new);
        } else if (fact.source() instanceof Mounts) {
            return Arbitraries.of(Mounts.State.values());
        } else if (fact.source() instanceof MountPoints) {
            return Arbitraries.of(List.of(), List.of("/srv/x/a"));
        } else if (fact.source() instanceof Triggers) {
            return Arbitraries.of("", "old", "s3cret")
                    .map(value -> value.isEmpty()
                            ? Triggers.Recorded.NONE
                            : Triggers.Recorded.of(new Trigger("make x", Bytes.of(value))));
        } else if (fact.source() instanceof Sysctls) {
            return Arbitraries.of(
                    Sysctls.Setting.ABSENT,
                    new Sysctls.Setting(true, true, "10"),
                    new Sysctls.Setting(true, true, "60"),
                    new Sysctls.Setting(true, false, "60"));
        } else if (fact.source() instanceof Trees) {
            return Arbitraries.of(
                    Trees.Entries.NONE,
                    new Trees.Entries(List.of("/srv/x/a", "/srv/x/b"), true),
                    new Trees.Entries(List.of("/srv/x/a"), false));
        } else if (fact.source() instanceof Alternatives) {
            return Arbitraries.of("auto", "/bin/ed", "/bin/vi", "absent")
                    .map(selected -> new Alternatives.Group(selected, List.of("/bin/ed", "/bin/vi")));
        } else if (fact.source() instanceof Hostnames) {
            return Arbitraries.of(
                    new Hostnames.Names("", "web"), new Hostnames.Names("web", "db"), new Hostnames.Names("db", "db"));
        } else if (fact.source() instanceof GitTrees) {
            return Arbitraries.of(
                    GitTrees.Tree.ABSENT,
                    new GitTrees.Tree("https://x/y", "a", "a", "a", List.of()),
                    new GitTrees.Tree("https://x/y", "a", "a", "a", List.of("f")),
                    new GitTrees.Tree("https://x/y", "a", "b", "b", List.of()),
                    new GitTrees.Tree("https://x/y", "a", "a", "", List.of()),
                    new GitTrees.Tree("https://x/z", "", "a", "a", List.of()));
        } else if (fact.source() instanceof AptUpgrades) {
            PackageUpgrades.Step newer = new PackageUpgrades.Step("1.0-1", "1.2-3");
            PackageUpgrades.Step unneeded = new PackageUpgrades.Step("1.0-1", null);
            return Arbitraries.of(
                    PackageUpgrades.NONE,
                    PackageUpgrades.UNKNOWN,
                    new PackageUpgrades(Map.of("curl", newer, "old", unneeded), true));
        } else if (fact.source() instanceof AptDependents) {
            return Arbitraries.of("curl", "g++", "other").set().ofMaxSize(2).map(AptDependents.Names::new);
        } else if (fact.source() instanceof SshFiles) {
            return Combinators.combine(keys(), Arbitraries.of(true, false), Arbitraries.of(true, false, false, false))
                    .as(SshFiles.Content::new);
        } else if (fact.source() instanceof ShadowSource) {
            return Combinators.combine(
                            Arbitraries.of(ShadowSource.Password.values()),
                            Arbitraries.maps(
                                    Arbitraries.of(ShadowSource.Days.values()), Arbitraries.of(-1L, 0L, 90L, 20849L)))
                    .as(ShadowSource.Entry::new);
        }
        if (fact.source() instanceof Certificates) {
            return Arbitraries.of(
                    Certificate.NONE,
                    new Certificate("2027-01-01", 10, Set.of("a"), true),
                    new Certificate("2027-01-01", 40, Set.of("a"), true),
                    new Certificate("2027-01-01", 40, Set.of("a"), false),
                    new Certificate("2027-01-01", 40, Set.of("b"), true));
        }
        return databases(fact);
    }

    /** Each entry has values of all kinds; a resource uses only those that apply to it. */
    private static Arbitrary<?> databases(Fact<?, ?> fact) {
        if (!(fact.source() instanceof DatabaseEntries)) {
            throw new AssertionError("no states for " + fact.source().name());
        }
        Arbitrary<Entry> there = Combinators.combine(
                        Arbitraries.of("login", "superuser").set(),
                        Arbitraries.of("readers", "writers").set(),
                        Arbitraries.of("shop", "postgres"),
                        Arbitraries.of("SELECT", "INSERT", "ALL PRIVILEGES", "GRANT OPTION")
                                .set(),
                        Arbitraries.of("", "4096:AAAA"),
                        Arbitraries.of(true, false))
                .as((attributes, roles, owner, privileges, salt, missing) -> Entry.ABSENT
                        .with("name", Set.of("x"))
                        .with("attributes", attributes)
                        .with("member_of", roles)
                        .with("owner", Set.of(owner))
                        .with("privileges on `shop`.*", privileges)
                        .with("privileges on *.*", privileges)
                        .with("encoding", Set.of("UTF8"))
                        .with("digest", Set.of("other"))
                        .with("salt", salt.isEmpty() ? Set.of() : Set.of(salt))
                        .with("missing", missing ? Set.of("3") : Set.of()));
        return Arbitraries.oneOf(there, Arbitraries.of(Entry.ABSENT, Entry.MISSING, Entry.UNKNOWN));
    }

    /** The content of a key file. */
    private static Arbitrary<Bytes> keys() {
        return Arbitraries.of(
                        "ssh-rsa AAAAone a",
                        "ssh-rsa AAAAtwo",
                        "no-pty ssh-rsa AAAAone",
                        "a,b ssh-rsa AAAAone",
                        "# a ssh-rsa AAAAone",
                        "",
                        "junk")
                .list()
                .ofMaxSize(4)
                .map(lines -> Bytes.of(String.join("\n", lines)));
    }

    private static Arbitrary<FileState> files(boolean digest) {
        Arbitrary<FileState> there = Combinators.combine(
                        Arbitraries.of(FileState.Type.FILE, FileState.Type.DIRECTORY, FileState.Type.SPECIAL),
                        Arbitraries.of(0644, 0600, 0755, 04755),
                        idents(),
                        idents(),
                        Arbitraries.of("", "one", "two"))
                .as((type, mode, owner, group, text) -> {
                    Bytes content = Bytes.of(text);
                    boolean read = digest && type == FileState.Type.FILE;
                    return new FileState(
                            type,
                            mode,
                            owner,
                            group,
                            content.size(),
                            read ? content.sha256() : null,
                            read ? content : null,
                            null);
                });
        return Arbitraries.oneOf(
                there,
                Arbitraries.just(FileState.ABSENT),
                Arbitraries.of("/a", "b", "").map(FileState::link));
    }

    private static Arbitrary<Ident> idents() {
        return Arbitraries.oneOf(
                Arbitraries.of(IDS.keySet()).map(name -> new Ident(name, IDS.get(name))),
                Arbitraries.just(new Ident(null, 4242L)));
    }

    private static Arbitrary<PackageStatus> packages(boolean candidate) {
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
                                version == null && whole)));
    }

    private static Arbitrary<OpenRcService> services() {
        return Combinators.combine(
                        Arbitraries.of("", "started", "starting", "stopped", "stopping", "crashed", "inactive"),
                        Arbitraries.of("boot", "default", "sysinit")
                                .list()
                                .uniqueElements()
                                .ofMaxSize(2))
                .as(OpenRcService::new);
    }

    private static Arbitrary<SystemdUnit> units() {
        return Combinators.combine(
                        Arbitraries.of("loaded", "not-found", "masked", "bad-setting", "error"),
                        Arbitraries.of("active", "reloading", "inactive", "failed", "activating", "deactivating"),
                        Arbitraries.of("running", "dead", "exited", "auto-restart", "start-pre"),
                        Arbitraries.of(
                                "",
                                "enabled",
                                "enabled-runtime",
                                "disabled",
                                "static",
                                "indirect",
                                "generated",
                                "alias",
                                "linked",
                                "linked-runtime",
                                "masked",
                                "masked-runtime",
                                "transient",
                                "bad"))
                .as(SystemdUnit::new);
    }

    private static Arbitrary<UserAccount> users(boolean password) {
        Arbitrary<UserAccount> there = Combinators.combine(
                        Arbitraries.of(1000L, 2000L),
                        Arbitraries.of(new Ident("ann", 1000L), new Ident("users", 100L), new Ident(null, 7L)),
                        Arbitraries.of("adm", "users", "cdrom", "ann").set().ofMaxSize(3),
                        Arbitraries.of("", "Ann"),
                        Arbitraries.of("/home/ann", "/srv"),
                        Arbitraries.of("/bin/sh", "/bin/bash"),
                        Arbitraries.of("*", "$6$a$b"))
                .as((uid, group, groups, comment, home, shell, hash) -> {
                    Set<String> others = new TreeSet<>(groups);
                    if (group.name() != null) {
                        others.remove(group.name());
                    }
                    return new UserAccount(
                            true,
                            uid,
                            group,
                            others,
                            comment,
                            home,
                            shell,
                            password ? Bytes.of(hash).sha256() : null);
                });
        return Arbitraries.oneOf(there, Arbitraries.just(UserAccount.ABSENT));
    }

    /** All resources in {@code all}, each on a node in any state. */
    static Arbitrary<Case> ofEach(Arbitrary<? extends Resource> all) {
        return all.flatMap(States::of);
    }

    static <T> Arbitrary<T> maybe(List<T> values) {
        return Arbitraries.of(values).injectNull(0.4);
    }
}
