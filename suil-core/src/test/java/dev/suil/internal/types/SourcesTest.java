package dev.suil.internal.types;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.types.account.GroupsSource;
import dev.suil.internal.types.account.ShadowSource;
import dev.suil.internal.types.account.SshFiles;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserKey;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.base.CommandCheck;
import dev.suil.internal.types.base.CommandChecks;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.FollowedFiles;
import dev.suil.internal.types.base.Ident;
import dev.suil.internal.types.base.MountPoints;
import dev.suil.internal.types.base.Mounts;
import dev.suil.internal.types.base.Trees;
import dev.suil.internal.types.database.DatabaseEntries;
import dev.suil.internal.types.database.DatabaseServer;
import dev.suil.internal.types.network.Certificates;
import dev.suil.internal.types.nixos.BuiltSystem;
import dev.suil.internal.types.nixos.NixosHosts;
import dev.suil.internal.types.packages.AptDependents;
import dev.suil.internal.types.packages.AptKey;
import dev.suil.internal.types.packages.AptPackages;
import dev.suil.internal.types.packages.AptUnlisted;
import dev.suil.internal.types.packages.AptUpgrades;
import dev.suil.internal.types.packages.DpkgInterrupted;
import dev.suil.internal.types.packages.PackageIndex;
import dev.suil.internal.types.packages.PackageKey;
import dev.suil.internal.types.packages.PackageList;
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
import dev.suil.resource.Command;
import dev.suil.resource.FactException;
import dev.suil.resource.FactSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how sources parse valid, truncated and invalid answers. */
class SourcesTest {

    private static final String SUM = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    /** Valid until 2027-12-22. */
    private static final String CERTIFICATE =
            "MIIBozCCAUqgAwIBAgIURJZJNyUHqcg1M2Uiooe9Dzu1ytUwCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBYTAeFw0yNjEy"
                    + "MjIwMzUxNTZaFw0yNzEyMjIwMzUxNTZaMAwxCjAIBgNVBAMMAWEwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATUrX4r"
                    + "/I1wWbgh6+5hBl1tG7j0YpvQAik/RJbI+gkePlyQDffNg1lR97ZeacykOBLEqDSWyI2KmaIJO5Dcmc19o4GJMIGGMB0G"
                    + "A1UdDgQWBBSNa7XlLhP66ccnY5nCR+/KQ0zOUDAfBgNVHSMEGDAWgBSNa7XlLhP66ccnY5nCR+/KQ0zOUDAPBgNVHRMB"
                    + "Af8EBTADAQH/MDMGA1UdEQQsMCqCEFNpdGUuZXhhbXBsZS5jb22HBMAAAgGHECABDbgAAAAAAAAAAAAAAAEwCgYIKoZI"
                    + "zj0EAwIDRwAwRAIgUMGGybyunFGfP/JJ31cZXYiPdCO+MIKqf2ZS8nvOymECIDppezFyinsc3pJKDHLLssmejg6yJirl"
                    + "mlHc2eujkxI8";

    /** A source, a query, the output of its script, and the expected result. */
    record Sample<K, V>(FactSource<K, V> source, List<K> keys, String output, Map<K, V> meaning) {
        @Override
        public String toString() {
            return source.name();
        }

        Map<K, V> parse(byte[] bytes) {
            return source.parse(bytes, keys);
        }
    }

    static Stream<Sample<?, ?>> samples() {
        Ident root = new Ident("root", 0L);
        FileKey motd = FileKey.content("/etc/motd", null);
        FileKey missing = FileKey.attributes("/missing");
        FileKey link = FileKey.attributes("/link");
        Command command = new Command(List.of("true"), true);
        return Stream.of(
                new Sample<>(
                        NixosHosts.INSTANCE,
                        List.of(BuiltSystem.UNKNOWN),
                        "yes\nyes\n/nix/store/a\n/nix/store/b\nk\ni\nm\n\n2\nyes\nno\n3\n/nix/store/b\nend\n/nix/store/c\nend\n",
                        Map.of(
                                BuiltSystem.UNKNOWN,
                                new NixosHosts.Systems(
                                        true,
                                        true,
                                        "/nix/store/a",
                                        "/nix/store/b",
                                        List.of("k", "i", "m", "", "2"),
                                        true,
                                        false,
                                        3072,
                                        List.of("/nix/store/b"),
                                        List.of("/nix/store/c")))),
                new Sample<>(
                        FilesSource.INSTANCE,
                        List.of(motd, missing, link),
                        "there 0 2\n81a4:0:4242:3:root:UNKNOWN\na1ff:0:0:2:root:root\nlink L3kK\nfiles 0\n" + SUM
                                + "\ncontent YWJj\nend\n",
                        Map.of(
                                motd,
                                new FileState(
                                        FileState.Type.FILE,
                                        0644,
                                        root,
                                        new Ident(null, 4242L),
                                        3,
                                        SUM,
                                        Bytes.of("abc"),
                                        null),
                                missing,
                                FileState.ABSENT,
                                link,
                                new FileState(FileState.Type.LINK, 0777, root, root, 2, null, null, "/y"))),
                new Sample<>(
                        FilesSource.INSTANCE,
                        List.of(missing, link),
                        "there 0 1\na1ff:0:0:2:root:root\nagain\ngone\na1ff:0:0:2:root:root\nlink L3k=\nend\n",
                        Map.of(
                                missing,
                                FileState.ABSENT,
                                link,
                                new FileState(FileState.Type.LINK, 0777, root, root, 2, null, null, "/y"))),
                new Sample<>(
                        FollowedFiles.INSTANCE,
                        List.of(missing, motd, link),
                        "at L21pc3Npbmc=\nthere\nat L21vdGQ=\nthere 0\n81a4:0:0:3:root:root\nfiles 0\n" + SUM
                                + "\nno bm8=\nthere\nend\n",
                        Map.of(
                                missing,
                                FileState.ABSENT.at("/missing"),
                                motd,
                                new FileState(FileState.Type.FILE, 0644, root, root, 3, SUM, null, "/motd"),
                                link,
                                FileState.refused("no"))),
                new Sample<>(
                        CommandChecks.INSTANCE,
                        List.of(new CommandCheck.Exists("/x"), new CommandCheck.Succeeds(command, null)),
                        "yes\nno\n",
                        Map.of(new CommandCheck.Exists("/x"), true, new CommandCheck.Succeeds(command, null), false)),
                new Sample<>(
                        AptPackages.INSTANCE,
                        List.of(
                                new AptKey("curl", true),
                                new AptKey("libc6", false),
                                new AptKey("libc6:i386", false),
                                new AptKey("adduser:amd64", false),
                                new AptKey("vim", false),
                                new AptKey("awk", false),
                                new AptKey("half", false)),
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
                                new AptKey("curl", true),
                                new PackageStatus(true, "7.88.1-10", null, "7.88.1-11"),
                                new AptKey("libc6", false),
                                new PackageStatus(true, "2.36-9", null, null),
                                new AptKey("libc6:i386", false),
                                new PackageStatus(true, "2.36-8", null, null, true),
                                new AptKey("adduser:amd64", false),
                                new PackageStatus(true, "3.134", null, null),
                                new AptKey("vim", false),
                                new PackageStatus(false, null, null, null, false, false, true),
                                new AptKey("awk", false),
                                new PackageStatus(false, null, "mawk", null),
                                new AptKey("half", false),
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
                        AptUpgrades.INSTANCE,
                        List.of(new AptUpgrades.Key(null, true), new AptUpgrades.Key(60L, false)),
                        "is\tcurl\t7\t8\nis\tlibnew\t\t1\nis\tlibold\t1\t\nend\nunknown\nend\n",
                        Map.of(
                                new AptUpgrades.Key(null, true),
                                new PackageUpgrades(
                                        Map.of(
                                                "curl",
                                                new PackageUpgrades.Step("7", "8"),
                                                "libnew",
                                                new PackageUpgrades.Step(null, "1"),
                                                "libold",
                                                new PackageUpgrades.Step("1", null)),
                                        true),
                                new AptUpgrades.Key(60L, false),
                                PackageUpgrades.UNKNOWN)),
                new Sample<>(
                        new PackageList.Upgrades(PackageList.DNF),
                        List.of("all"),
                        "candidate\tmake\t2\nis\tmake\t1\nend\n",
                        Map.of("all", new PackageUpgrades(Map.of("make", new PackageUpgrades.Step("1", "2")), true))),
                new Sample<>(
                        PackageList.DNF,
                        List.of(
                                new PackageKey("make", true),
                                new PackageKey("kernel", false),
                                new PackageKey("glibc.i686", false),
                                new PackageKey("mta", false),
                                new PackageKey("tree", true)),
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
                                new PackageKey("make", true),
                                new PackageStatus(true, "3.82-24.el7", null, "3.82-25.el7"),
                                new PackageKey("kernel", false),
                                new PackageStatus(true, "5.14.0-2", null, null),
                                new PackageKey("glibc.i686", false),
                                new PackageStatus(true, "2.34-1", null, null),
                                new PackageKey("mta", false),
                                new PackageStatus(false, null, "postfix", null),
                                new PackageKey("tree", true),
                                new PackageStatus(false, null, null, null))),
                new Sample<>(DpkgInterrupted.INSTANCE, List.of("dpkg"), "yes\n", Map.of("dpkg", true)),
                new Sample<>(
                        SystemdUnits.INSTANCE,
                        List.of("ssh.service", "no.service"),
                        """
                        LoadState=loaded
                        ActiveState=active
                        SubState=running
                        UnitFileState=enabled

                        LoadState=not-found
                        ActiveState=inactive
                        SubState=dead
                        UnitFileState=

                        """,
                        Map.of(
                                "ssh.service",
                                new SystemdUnit("loaded", "active", "running", "enabled"),
                                "no.service",
                                SystemdUnit.NOT_FOUND)),
                new Sample<>(
                        OpenRcServices.INSTANCE,
                        List.of("sshd", "podman", "crashes", "no"),
                        """
                         * Caching service dependencies ... [ ok ]
                         sshd                                        [  started  ]
                         podman                  [  started 15 day(s) 00:34:14 (10) ]
                         crashes                                     [  crashed  ]
                        -- runlevels
                                         podman |
                                           sshd | boot default
                        -- end
                        """,
                        Map.of(
                                "sshd",
                                new OpenRcService("started", List.of("boot", "default")),
                                "podman",
                                new OpenRcService("started", List.of()),
                                "crashes",
                                new OpenRcService("crashed", List.of()),
                                "no",
                                OpenRcService.NOT_FOUND)),
                new Sample<>(
                        UsersSource.INSTANCE,
                        List.of(new UserKey("ann", true), new UserKey("bob", false)),
                        "group:adm:4:ann,cy\ngroup:ann:1000:\ngroup:users:100:ann,bob\n"
                                + "user:ann:x:1000:1000:Ann,,,:/home/ann:/bin/sh\nuser:\npassword:" + SUM + "  -\n",
                        Map.of(
                                new UserKey("ann", true),
                                new UserAccount(
                                        true,
                                        1000L,
                                        new Ident("ann", 1000L),
                                        Set.of("adm", "users"),
                                        "Ann,,,",
                                        "/home/ann",
                                        "/bin/sh",
                                        SUM),
                                new UserKey("bob", false),
                                UserAccount.ABSENT)),
                new Sample<>(
                        UsersSource.INSTANCE,
                        List.of(new UserKey("eve", false)),
                        "group:adm:4:eve\nuser:eve:x:1001:4242::/:/bin/sh\n",
                        Map.of(
                                new UserKey("eve", false),
                                new UserAccount(
                                        true, 1001L, new Ident(null, 4242L), Set.of("adm"), "", "/", "/bin/sh", null))),
                new Sample<>(
                        Sysctls.INSTANCE,
                        List.of("vm/swappiness", "net/ipv4/tcp_rmem", "kernel/hostname", "no/such"),
                        "open 60\nopen 4096 131072 6291456\nfixed \nabsent\n",
                        Map.of(
                                "vm/swappiness",
                                new Sysctls.Setting(true, true, "60"),
                                "net/ipv4/tcp_rmem",
                                new Sysctls.Setting(true, true, "4096 131072 6291456"),
                                "kernel/hostname",
                                new Sysctls.Setting(true, false, ""),
                                "no/such",
                                Sysctls.Setting.ABSENT)),
                new Sample<>(
                        Hostnames.INSTANCE,
                        List.of("hostname"),
                        "file web-01\nkernel localhost\n",
                        Map.of("hostname", new Hostnames.Names("web-01", "localhost"))),
                new Sample<>(
                        Locales.INSTANCE,
                        List.of("de_DE.UTF-8", "C.UTF-8", "ca_ES.UTF-8@valencia", "fr_FR.ISO-8859-1"),
                        "C\nC.utf8\nPOSIX\nca_ES.utf8@valencia\nde_DE.utf8\nend\n",
                        Map.of(
                                "de_DE.UTF-8", true,
                                "C.UTF-8", true,
                                "ca_ES.UTF-8@valencia", true,
                                "fr_FR.ISO-8859-1", false)),
                new Sample<>(
                        Certificates.INSTANCE,
                        List.of(
                                new Certificates.Key("/a", "/b"),
                                new Certificates.Key("/c", ""),
                                new Certificates.Key("/d", "")),
                        "1829447515\n" + CERTIFICATE + "\nyes\n\nno\nYWJj\nno\n",
                        Map.of(
                                new Certificates.Key("/a", "/b"),
                                new Certificates.Certificate(
                                        "2027-12-22",
                                        0,
                                        Set.of("site.example.com", "192.0.2.1", "2001:db8:0:0:0:0:0:1"),
                                        true),
                                new Certificates.Key("/c", ""),
                                Certificates.Certificate.NONE,
                                new Certificates.Key("/d", ""),
                                Certificates.Certificate.NONE)),
                new Sample<>(
                        Alternatives.INSTANCE,
                        List.of("editor", "pager", "awk", "mta", "no"),
                        """
                        editor - manual mode
                          link best version is /usr/bin/vim.basic
                          link currently points to /bin/ed
                          link editor is /usr/bin/editor
                          slave editor.1.gz is /usr/share/man/man1/editor.1.gz
                        /bin/ed - priority -100
                          slave editor.1.gz: /usr/share/man/man1/ed.1.gz
                        /usr/bin/vim.basic - priority 30
                        end
                        pager - auto mode
                          link best version is /usr/bin/less
                          link currently points to /usr/bin/less
                        /usr/bin/less - priority 77
                        end
                        awk - auto mode
                          link best version is /usr/bin/mawk
                          link currently absent
                        /usr/bin/mawk - priority 5
                        end
                        mta - status is auto.
                         link currently points to /usr/sbin/sendmail.postfix
                        /usr/sbin/sendmail.postfix - family x priority 60
                         follower mta-mailq: /usr/bin/mailq.postfix
                        Current `best' version is /usr/sbin/sendmail.postfix.
                        end
                        end
                        """,
                        Map.of(
                                "editor",
                                new Alternatives.Group("/bin/ed", List.of("/bin/ed", "/usr/bin/vim.basic")),
                                "pager",
                                new Alternatives.Group("auto", List.of("/usr/bin/less")),
                                "awk",
                                new Alternatives.Group("absent, changed by hand", List.of("/usr/bin/mawk")),
                                "mta",
                                new Alternatives.Group("auto", List.of("/usr/sbin/sendmail.postfix")),
                                "no",
                                Alternatives.Group.ABSENT)),
                new Sample<>(
                        Mounts.INSTANCE,
                        List.of(
                                mount(""),
                                mount("tmpfs / tmpfs ro"),
                                mount("x / ext4 defaults"),
                                mount("/a / none bind")),
                        "- - yes\ntmpfs rw,nodev yes\ntmpfs rw yes\next4 rw no\n",
                        Map.of(
                                mount(""), Mounts.State.NOTHING,
                                mount("tmpfs / tmpfs ro"), Mounts.State.OTHER_OPTIONS,
                                mount("x / ext4 defaults"), Mounts.State.ANOTHER,
                                mount("/a / none bind"), Mounts.State.ANOTHER)),
                new Sample<>(
                        MountPoints.INSTANCE,
                        List.of("/srv", "/mnt"),
                        "at /srv\nat /srv/a\\040b\\134\nend\nend\n",
                        Map.of("/srv", List.of("/srv", "/srv/a b\\"), "/mnt", List.of())),
                new Sample<>(
                        GitTrees.INSTANCE,
                        List.of(
                                new GitTrees.Key("/srv/a", "v1", new GitTrees.Remote("https://x/y", "ssh"), true, true),
                                new GitTrees.Key("/srv/b", "v1", null, false, true)),
                        "url https://x/y\nhead 12\nlocal 12\nremote 34\nchanged IE0gYQBNICBiAA==\nurl \nhead \nlocal \nremote \nchanged \n",
                        Map.of(
                                new GitTrees.Key("/srv/a", "v1", new GitTrees.Remote("https://x/y", "ssh"), true, true),
                                new GitTrees.Tree("https://x/y", "12", "12", "34", List.of("a", "b")),
                                new GitTrees.Key("/srv/b", "v1", null, false, true),
                                GitTrees.Tree.ABSENT)),
                new Sample<>(
                        SshFiles.INSTANCE,
                        List.of("~ann/.ssh/authorized_keys", "~bob/.ssh/known_hosts", "~cy/.ssh/known_hosts"),
                        "open IyBhYmMKCnNzaC1yc2EgQUFBQSBhCg==\nown \nlink \n",
                        Map.of(
                                "~ann/.ssh/authorized_keys",
                                new SshFiles.Content(Bytes.of("# abc\n\nssh-rsa AAAA a\n"), true, false),
                                "~bob/.ssh/known_hosts",
                                SshFiles.Content.NONE,
                                "~cy/.ssh/known_hosts",
                                new SshFiles.Content(Bytes.of(""), false, true))),
                new Sample<>(
                        ShadowSource.INSTANCE,
                        List.of("ann", "bob"),
                        "locked:0:90::14:20849\nabsent\n",
                        Map.of(
                                "ann",
                                new ShadowSource.Entry(
                                        ShadowSource.Password.LOCKED,
                                        Map.of(
                                                ShadowSource.Days.MIN, 0L,
                                                ShadowSource.Days.MAX, 90L,
                                                ShadowSource.Days.WARN, -1L,
                                                ShadowSource.Days.INACTIVE, 14L,
                                                ShadowSource.Days.EXPIRES, 20849L)),
                                "bob",
                                ShadowSource.Entry.ABSENT)),
                new Sample<>(
                        Trees.INSTANCE,
                        List.of(Trees.Key.all("/srv/a"), new Trees.Key("/srv/b", "ann", null, "0750")),
                        "in Li94CnkALi94AA==\nin \n",
                        Map.of(
                                Trees.Key.all("/srv/a"),
                                new Trees.Entries(List.of("/srv/a/x\ny", "/srv/a/x"), true),
                                new Trees.Key("/srv/b", "ann", null, "0750"),
                                Trees.Entries.NONE)),
                new Sample<>(
                        DatabaseEntries.INSTANCE,
                        List.of(question("a", ""), question("b", "5433"), question("c", "")),
                        """
                        answers
                        name\ta
                        member_of\tx\\\\y\\tz
                        member_of\tw
                        digest\tabc
                        GRANT USAGE ON *.* WITH GRANT OPTION
                        GRANT SELECT, INSERT, SELECT (`a`, `b`) ON `a\\\\_b`.*
                        GRANT `role`
                        GRANT EXECUTE ON PROCEDURE `a`.`p`
                        end
                        end
                        silent
                        """,
                        Map.of(
                                question("a", ""),
                                new DatabaseEntries.Entry(
                                        DatabaseEntries.Server.ANSWERS,
                                        Map.of(
                                                "name", Set.of("a"),
                                                "member_of", Set.of("x\\y\tz", "w"),
                                                "digest", Set.of("abc"),
                                                "privileges on *.*", Set.of("GRANT OPTION"),
                                                "privileges on `a\\_b`.*",
                                                        Set.of("SELECT", "INSERT", "SELECT (`a`, `b`)"))),
                                question("b", "5433"),
                                DatabaseEntries.Entry.UNKNOWN,
                                question("c", ""),
                                DatabaseEntries.Entry.ABSENT)),
                new Sample<>(
                        GroupsSource.INSTANCE,
                        List.of("adm", "no"),
                        "root:0\nadm:4\n+:\nend\n",
                        Map.of("adm", new GroupsSource.Group(true, 4L), "no", GroupsSource.Group.ABSENT)));
    }

    private static DatabaseEntries.Question question(String name, String port) {
        return new DatabaseEntries.Question(name, new DatabaseServer("postgresql", port), null, "SELECT");
    }

    private static Mounts.Key mount(String entry) {
        return new Mounts.Key("/", entry);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void validAnswerIsParsed(Sample<?, ?> sample) {
        assertThat(sample.parse(sample.output().getBytes(UTF_8))).isEqualTo(sample.meaning());
    }

    @ParameterizedTest
    @MethodSource("samples")
    void truncatedAnswerIsNeverTreatedAsAbsence(Sample<?, ?> sample) {
        byte[] whole = sample.output().getBytes(UTF_8);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatExceptionOfType(FactException.class).as(length + " bytes").isThrownBy(() -> sample.parse(part));
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void unexpectedAnswerIsRefusedAndNotEchoed(Sample<?, ?> sample) {
        for (String other : List.of("sh: stat: not found\n", "s3cret\n\n", "\u0000\n", sample.output() + "s3cret\n")) {
            assertThatExceptionOfType(FactException.class)
                    .as(other)
                    .isThrownBy(() -> sample.parse(other.getBytes(UTF_8)))
                    .withMessageNotContaining("s3cret");
        }
    }

    @Test
    void shownFactsHoldNeitherContentNorPasswords() {
        for (Sample<?, ?> sample : samples().toList()) {
            assertThat(shown(sample)).doesNotContain("abc", "YWJj", "password");
        }
    }

    private static <K, V> String shown(Sample<K, V> sample) {
        return sample.meaning().values().stream()
                .map(value -> String.valueOf(sample.source().shown(value)).replace(SUM, ""))
                .toList()
                .toString();
    }
}
