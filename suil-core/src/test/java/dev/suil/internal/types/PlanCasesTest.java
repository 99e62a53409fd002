package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.Expiry;
import dev.suil.internal.types.account.GroupResource;
import dev.suil.internal.types.account.GroupsSource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KnownHostResource;
import dev.suil.internal.types.account.ShadowSource;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.account.ShadowSource.Password;
import dev.suil.internal.types.account.SshFiles;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserAbsent;
import dev.suil.internal.types.account.UserAccount;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.account.UsersSource;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.CommandChecks;
import dev.suil.internal.types.base.Fetched;
import dev.suil.internal.types.base.FileContent;
import dev.suil.internal.types.base.FileKey;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.base.FollowedFiles;
import dev.suil.internal.types.base.Ident;
import dev.suil.internal.types.base.Mounts;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.edit.LineRewrite;
import dev.suil.internal.types.edit.ReplaceEdit;
import dev.suil.internal.types.edit.ReplaceResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.GivenContent;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.network.Certificates;
import dev.suil.internal.types.network.Certificates.Certificate;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.SelfSignedCertificate;
import dev.suil.internal.types.packages.Apt;
import dev.suil.internal.types.packages.AptDependents;
import dev.suil.internal.types.packages.AptKey;
import dev.suil.internal.types.packages.AptPackages;
import dev.suil.internal.types.packages.AptUnlisted;
import dev.suil.internal.types.packages.AptUpgrades;
import dev.suil.internal.types.packages.DpkgInterrupted;
import dev.suil.internal.types.packages.IndexFields;
import dev.suil.internal.types.packages.PackageIndex;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.packages.PackageStatus;
import dev.suil.internal.types.packages.PackageUpgrades;
import dev.suil.internal.types.packages.RepositoryKey;
import dev.suil.internal.types.packages.RestartResource;
import dev.suil.internal.types.packages.UpgradeResource;
import dev.suil.internal.types.service.OpenRcService;
import dev.suil.internal.types.service.OpenRcServiceResource;
import dev.suil.internal.types.service.OpenRcServices;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.service.SystemdUnit;
import dev.suil.internal.types.service.SystemdUnits;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.Unpacking;
import dev.suil.internal.types.system.AlternativeType;
import dev.suil.internal.types.system.Alternatives;
import dev.suil.internal.types.system.LocaleResource;
import dev.suil.internal.types.system.Locales;
import dev.suil.internal.types.system.MountResource;
import dev.suil.internal.types.system.SwapResource;
import dev.suil.internal.types.system.SysctlResource;
import dev.suil.internal.types.system.Sysctls;
import dev.suil.resource.Bytes;
import dev.suil.resource.Change;
import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Need;
import dev.suil.resource.Operation;
import dev.suil.resource.Plan;
import dev.suil.resource.PlanException;
import dev.suil.resource.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests expected plans. Each case has a name, a resource, facts, the changes as text, and the operation summaries. */
public class PlanCasesTest {

    private static final Attributes MODE = new Attributes(null, null, "0600");
    private static final SystemdUnit STATIC = new SystemdUnit("loaded", "active", "running", "static");
    private static final SystemdUnit OFF = new SystemdUnit("loaded", "inactive", "dead", "disabled");
    private static final SystemdUnit MASKED = new SystemdUnit("masked", "inactive", "dead", "masked");
    private static final SystemdUnit FAILING = new SystemdUnit("loaded", "activating", "auto-restart", "enabled");

    private static final List<SshKey> ANN = List.of(new SshKey("AAAAx", "ssh-ed25519 AAAAx ann"));

    /** What {@code ssh-keygen -H} writes for git.example.com. */
    private static final String HASHED_NAME = "|1|fIZDIIF0sIMLIW+IsAPSfE1pU3A=|U/tGccLhlSFvfcN3lPqfTAyswzs=";

    private static final String HASHED_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B";

    record Case(
            String name,
            Resource resource,
            Map<Fact<?, ?>, Object> facts,
            List<String> changes,
            List<String> operations) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                new Case(
                        "new file",
                        FileResource.of("/etc/x", Bytes.of("new"), MODE),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0600", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file with other content and mode",
                        FileResource.of("/etc/x", Bytes.of("new"), MODE),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0600", "content: old -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file that differs only in its mode",
                        FileResource.of("/etc/x", Bytes.of("old"), MODE),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0600"),
                        List.of("set attributes of /etc/x")),
                new Case(
                        "owner by number that has a name",
                        FileResource.of("/etc/x", Bytes.of("old"), new Attributes("0", "root", null)),
                        file("/etc/x", regular(0644, "old")),
                        List.of(),
                        List.of()),
                new Case(
                        "link in place of a file",
                        FileResource.of("/etc/x", Bytes.of("new"), Attributes.ANY),
                        file("/etc/x", FileState.link("/y")),
                        List.of("type: link -> file", "mode: null -> 0644", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "file whose mode changes by letters",
                        FileResource.of("/etc/x", Bytes.of("old"), new Attributes(null, null, "u+x,go-r")),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0700"),
                        List.of("set attributes of /etc/x")),
                new Case(
                        "new file with a mode in letters",
                        FileResource.of("/etc/x", Bytes.of("new"), new Attributes(null, null, "o-r")),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0640", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "new folder with a mode in letters",
                        DirectoryResource.of("/srv/x", new Attributes(null, null, "g+ws,o=")),
                        file("/srv/x", FileState.ABSENT),
                        List.of("type: absent -> directory", "mode: null -> 2770"),
                        List.of("create /srv/x")),
                new Case(
                        "file that keeps its content",
                        existing(new GivenContent(Bytes.of("new")), true, false),
                        file("/etc/x", regular(0644, "old")),
                        List.of("mode: 0644 -> 0600"),
                        List.of("set attributes of /etc/x")),
                new Case(
                        "missing file that would keep its content",
                        existing(new GivenContent(Bytes.of("new")), true, false),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0600", "content: null -> new"),
                        List.of("write /etc/x")),
                new Case(
                        "missing file that is downloaded once",
                        existing(new Fetched("https://x/y", ""), true, false),
                        file("/etc/x", FileState.ABSENT),
                        List.of("type: absent -> file", "mode: null -> 0600", "content: null -> https://x/y"),
                        List.of("fetch /etc/x")),
                new Case(
                        "file behind a link",
                        existing(new GivenContent(Bytes.of("new")), false, true),
                        Map.of(
                                new Fact<>(FollowedFiles.INSTANCE, FileKey.content("/etc/x", null)),
                                linkTarget("/srv/y")),
                        List.of("mode: 0644 -> 0600", "content: old -> new"),
                        List.of("write /srv/y")),
                new Case(
                        "copy of a file that has changed",
                        FileResource.fetched("/etc/x", "file:///y", "", Attributes.ANY),
                        with(file("/etc/x", regular(0644, "old")), FollowedFiles.digest("/y"), regular(0600, "new")),
                        List.of("content: sha256:" + Bytes.of("old").sha256() + " -> sha256:"
                                + Bytes.of("new").sha256()),
                        List.of("fetch /etc/x")),
                new Case(
                        "new copy of a program that not every user can run",
                        FileResource.fetched("/etc/x", "file:///y", "", Attributes.ANY),
                        with(file("/etc/x", FileState.ABSENT), FollowedFiles.digest("/y"), regular(04770, "new")),
                        List.of(
                                "type: absent -> file",
                                "mode: null -> 0750",
                                "content: null -> sha256:" + Bytes.of("new").sha256()),
                        List.of("fetch /etc/x")),
                new Case(
                        "copy of a file that is the same",
                        FileResource.fetched("/etc/x", "file:///y", "", Attributes.ANY),
                        with(file("/etc/x", regular(0644, "old")), FollowedFiles.digest("/y"), regular(0600, "old")),
                        List.of(),
                        List.of()),
                new Case(
                        "file to be removed",
                        FileResource.absent("/etc/x"),
                        file("/etc/x", regular(0644, "old")),
                        List.of("type: file -> absent"),
                        List.of("remove /etc/x")),
                new Case(
                        "link to somewhere else",
                        LinkResource.of("/etc/x", "../y"),
                        file("/etc/x", FileState.link("/y")),
                        List.of("target: /y -> ../y"),
                        List.of("link /etc/x to ../y")),
                new Case(
                        "line that is replaced by the text around its value",
                        new LineResource(
                                new EditedFile("/etc/x", false, null, false),
                                new LineRewrite("^#(.*)=.*", "\\1=new", false)),
                        file("/etc/x", regular(0644, "a=old\n#b=old")),
                        List.of("content: a=old\n#b=old -> a=old\nb=new\n"),
                        List.of("edit /etc/x")),
                new Case(
                        "text to be replaced in a part of a file",
                        new ReplaceResource(
                                new EditedFile("/etc/x", false, null, false),
                                new ReplaceEdit("o(n|ff)", "off", "^b", "^c")),
                        file("/etc/x", regular(0644, "on\nb on\non on off\nc on\n")),
                        List.of("content: on\nb on\non on off\nc on\n -> on\nb on\noff off off\nc on\n"),
                        List.of("edit /etc/x")),
                new Case(
                        "mount of a different device",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/a /srv ext4 defaults 0 0", Mounts.State.AS_DECLARED),
                        List.of(
                                "mounted: true -> false",
                                "fstab content: /dev/a /srv ext4 defaults 0 0\n -> /dev/b /srv ext4 defaults 0 0\n",
                                "mounted: false -> true"),
                        List.of("mount /srv")),
                new Case(
                        "mount with different options",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/b  /srv\text4 noatime 0 0", Mounts.State.AS_DECLARED),
                        List.of(
                                "fstab content: /dev/b  /srv\text4 noatime 0 0\n -> /dev/b /srv ext4 defaults 0 0\n",
                                "mounted: as before -> as declared"),
                        List.of("mount /srv")),
                new Case(
                        "mount whose entry only has other white space",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/b\t/srv  ext4 defaults", Mounts.State.AS_DECLARED),
                        List.of(),
                        List.of()),
                new Case(
                        "mount that was replaced by another mount",
                        new MountResource("/srv", "/dev/b /srv ext4 defaults 0 0", true),
                        mounted("/dev/b /srv ext4 defaults 0 0", Mounts.State.ANOTHER),
                        List.of("mounted: true -> false", "mounted: false -> true"),
                        List.of("mount /srv")),
                new Case(
                        "swap that is not in use",
                        new SwapResource("/swap", "/swap none swap defaults 0 0", true),
                        swap("/dev/sda1 / ext4 defaults 0 1\n", Mounts.State.NOTHING),
                        List.of(
                                "mounted: false -> true",
                                "fstab content: /dev/sda1 / ext4 defaults 0 1\n ->"
                                        + " /dev/sda1 / ext4 defaults 0 1\n/swap none swap defaults 0 0\n"),
                        List.of("use /swap as swap", "edit /etc/fstab")),
                new Case(
                        "swap that is in use",
                        new SwapResource("/swap", "/swap none swap defaults 0 0", true),
                        swap(
                                "/swap  none\tswap defaults 0 0\n/swap none swap defaults 0 0\n",
                                Mounts.State.AS_DECLARED),
                        List.of(),
                        List.of()),
                new Case(
                        "swap to be removed",
                        new SwapResource("/swap", "", false),
                        swap("/swap none swap sw 0 0\n", Mounts.State.AS_DECLARED),
                        List.of("mounted: true -> false", "fstab content: /swap none swap sw 0 0\n -> "),
                        List.of("stop using /swap as swap", "edit /etc/fstab")),
                new Case(
                        "kernel setting in a file with others",
                        new SysctlResource("vm/swappiness", "10", "/etc/x"),
                        with(
                                file("/etc/x", regular(0440, "-vm.swappiness=60\nvm.dirty_ratio=5\n")),
                                Sysctls.of("vm/swappiness"),
                                new Sysctls.Setting(true, true, "60")),
                        List.of(
                                "file content: -vm.swappiness=60\nvm.dirty_ratio=5\n ->"
                                        + " vm/swappiness = 10\nvm.dirty_ratio=5\n",
                                "value: 60 -> 10"),
                        List.of("set vm.swappiness to 10")),
                new Case(
                        "kernel setting that is written in another way",
                        new SysctlResource("vm/swappiness", "10", "/etc/x"),
                        with(
                                file("/etc/x", regular(0440, "vm.swappiness=60\nvm.swappiness=10\n")),
                                Sysctls.of("vm/swappiness"),
                                new Sysctls.Setting(true, true, "10")),
                        List.of(),
                        List.of()),
                archive(
                        "archive from an address that is not asked again",
                        "https://x/y.tar",
                        "https://x/y.tar\n",
                        List.of()),
                archive(
                        "archive from another address",
                        "https://x/z.tar",
                        "https://x/y.tar\n",
                        List.of("archive: https://x/y.tar -> https://x/z.tar")),
                archive(
                        "archive on the node that has not changed",
                        "file:///y.tar",
                        "sha256:" + Bytes.of("new").sha256() + "\n",
                        List.of()),
                archive(
                        "archive on the node that has changed",
                        "file:///y.tar",
                        "sha256:1\n",
                        List.of("archive: sha256:1 -> sha256:" + Bytes.of("new").sha256())),
                new Case(
                        "archive whose files should belong to another user",
                        new ArchiveResource(
                                "/srv",
                                "https://x/y",
                                null,
                                "",
                                new Attributes("ann", null, "0750"),
                                Unpacking.all("tar", 0)),
                        unpacked("https://x/y\n"),
                        List.of("mode: 0644 -> 0640", "owner: root -> ann"),
                        List.of("unpack https://x/y into /srv")),
                new Case(
                        "command that is done by one of its conditions",
                        new CommandResource(
                                "x",
                                new Command(List.of("x"), true),
                                "/x",
                                new Command(List.of("y"), true),
                                null,
                                null,
                                null,
                                null),
                        Map.of(
                                CommandChecks.exists("/x"), false,
                                CommandChecks.succeeds(new Command(List.of("y"), true)), true),
                        List.of(),
                        List.of()),
                new Case(
                        "command that is not done",
                        new CommandResource("x", new Command(List.of("x"), true), "/x", null, null, null, null, null),
                        Map.of(CommandChecks.exists("/x"), false),
                        List.of("command: not done -> done"),
                        List.of("run x")),
                new Case(
                        "partly installed list of packages, in one transaction",
                        new PackageResource(
                                Apt.INSTANCE, List.of("curl", "nginx", "awk", "git"), new PackageState.Present()),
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
                        new PackageResource(Apt.INSTANCE, List.of("curl"), new PackageState.Present()),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, null, false, true))),
                        List.of("curl: installed as a dependency -> manually installed"),
                        List.of("mark as manually installed: curl")),
                new Case(
                        "newest version of a package that is held",
                        new PackageResource(Apt.INSTANCE, List.of("curl"), new PackageState.Latest()),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, "7.1", true))),
                        List.of(),
                        List.of()),
                new Case(
                        "package after an interruption",
                        new PackageResource(Apt.INSTANCE, List.of("curl"), new PackageState.Version("7.1")),
                        with(
                                apt(Map.of("curl", new PackageStatus(true, "7.0", null, null))),
                                DpkgInterrupted.FACT,
                                true),
                        List.of("dpkg: interrupted -> configured", "curl: 7.0 -> 7.1"),
                        List.of("finish interrupted dpkg operations", "install curl=7.1")),
                new Case(
                        "package of which a newer version is known",
                        new PackageResource(Apt.INSTANCE, List.of("curl"), new PackageState.Latest()),
                        apt(Map.of("curl", new PackageStatus(true, "7.0", null, "7.1"))),
                        List.of("curl: 7.0 -> 7.1"),
                        List.of("install curl")),
                new Case(
                        "package that apt has never heard of",
                        new PackageResource(Apt.INSTANCE, List.of("crul"), new PackageState.Present()),
                        with(
                                apt(Map.of("crul", new PackageStatus(false, null, null, null))),
                                AptUnlisted.of("crul"),
                                true),
                        List.of("crul: absent -> installed, if a newer package index has it"),
                        List.of("install crul")),
                new Case(
                        "package that others need, to be removed with one of them",
                        new PackageResource(Apt.INSTANCE, List.of("perl", "git"), new PackageState.Absent()),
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
                        new PackageResource(Apt.INSTANCE, List.of("curl"), new PackageState.Absent()),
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
                        List.of("install curl", "hold curl")),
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
                        apt(Map.of("curl", new PackageStatus(false, null, null, null, false, false, true))),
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
                        List.of("remove jq")),
                new Case(
                        "upgrade with a new, a newer and an unneeded package",
                        new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, true),
                        upgrades(new PackageUpgrades(
                                Map.of(
                                        "curl",
                                        new PackageUpgrades.Step("7.0", "7.1"),
                                        "libnew",
                                        new PackageUpgrades.Step(null, "1"),
                                        "libold",
                                        new PackageUpgrades.Step("1", null)),
                                true)),
                        List.of(
                                "curl: 7.0 -> 7.1",
                                "libnew: absent -> 1",
                                "libold: 1 -> absent, since no package needs it"),
                        List.of("upgrade all packages")),
                new Case(
                        "upgrade, but the repositories cannot be reached",
                        new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, true),
                        upgrades(PackageUpgrades.UNKNOWN),
                        List.of("packages: installed -> the newest versions"),
                        List.of("upgrade all packages")),
                new Case(
                        "upgrade with nothing newer",
                        new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, true),
                        upgrades(PackageUpgrades.NONE),
                        List.of(),
                        List.of()),
                new Case(
                        "restart that a package asked for",
                        new RestartResource(),
                        restart(regular(0644, ""), FileState.ABSENT),
                        List.of("restart: needed -> done"),
                        List.of("list the packages that need a restart")),
                new Case(
                        "restart that is pending already",
                        new RestartResource(),
                        restart(regular(0644, ""), regular(0644, "")),
                        List.of(),
                        List.of()),
                new Case(
                        "key of a repository that came from another address",
                        new RepositoryKey("/etc/k", new Fetched("https://x/key", "")),
                        with(
                                file("/etc/k", regular(0644, "old")),
                                CommandChecks.holds(
                                        "/etc/k is from https://x/key", "grep -qxF 'Comment: https://x/key' /etc/k"),
                                false),
                        List.of("from: another -> https://x/key"),
                        List.of("fetch https://x/key")),
                service(
                        "service that is not there yet",
                        true,
                        true,
                        null,
                        SystemdUnit.NOT_FOUND,
                        List.of("running: false -> true", "enabled: false -> true"),
                        List.of("start x.service", "enable x.service")),
                new Case(
                        "service of OpenRC that is not there yet",
                        new OpenRcServiceResource("x", true, true),
                        Map.of(OpenRcServices.of("x"), OpenRcService.NOT_FOUND),
                        List.of("running: false -> true", "enabled: false -> true"),
                        List.of("start x", "enable x")),
                new Case(
                        "service of OpenRC that crashed and is in another runlevel",
                        new OpenRcServiceResource("x", true, true),
                        Map.of(OpenRcServices.of("x"), new OpenRcService("crashed", List.of("boot"))),
                        List.of("running: false -> true"),
                        List.of("start x")),
                service("static unit that cannot be enabled", true, true, null, STATIC, List.of(), List.of()),
                service(
                        "masked unit that is to run",
                        true,
                        true,
                        false,
                        MASKED,
                        List.of("masked: true -> false", "running: false -> true", "enabled: false -> true"),
                        List.of("unmask and set up x.service")),
                service(
                        "unit that a package may bring, to be off",
                        false,
                        false,
                        null,
                        SystemdUnit.TO_COME,
                        List.of("running: true -> false", "enabled: true -> false"),
                        List.of("stop x.service", "disable x.service")),
                service("masked unit that is to be off", false, false, null, MASKED, List.of(), List.of()),
                service(
                        "unit to be masked",
                        false,
                        false,
                        true,
                        STATIC,
                        List.of("running: true -> false", "masked: false -> true"),
                        List.of("stop x.service", "mask x.service")),
                service(
                        "unit that fails again and again",
                        true,
                        null,
                        null,
                        FAILING,
                        List.of("running: false -> true"),
                        List.of("start x.service")),
                service("unit that is off and should be", false, false, false, OFF, List.of(), List.of()),
                new Case(
                        "new group",
                        new GroupResource("web", Optional.of(990L), true, false),
                        Map.of(GroupsSource.of("web"), GroupsSource.Group.ABSENT),
                        List.of("group: absent -> present", "gid: null -> 990"),
                        List.of("add group web")),
                new Case(
                        "user who lacks a group and keeps the others",
                        user(Set.of("adm"), false, null),
                        user(Set.of("cdrom"), null),
                        List.of("groups: cdrom -> adm,cdrom"),
                        List.of("change user ann")),
                new Case(
                        "user who is in too many groups",
                        user(Set.of("adm"), true, null),
                        user(Set.of("adm", "cdrom"), null),
                        List.of("groups: adm,cdrom -> adm"),
                        List.of("change user ann")),
                new Case(
                        "user with another password, of which nothing is shown",
                        user(Set.of(), false, Bytes.of("$6$new")),
                        user(Set.of(), Bytes.of("$6$old")),
                        List.of("password: another -> as declared"),
                        List.of("set the password of ann")),
                new Case(
                        "new user with an initial password",
                        userWithInitialPassword(),
                        Map.of(UsersSource.of("ann", false), UserAccount.ABSENT),
                        List.of("user: absent -> present"),
                        List.of("add user ann")),
                new Case(
                        "user who has changed an initial password",
                        userWithInitialPassword(),
                        user(Set.of(), Bytes.of("$6$own")),
                        List.of(),
                        List.of()),
                new Case(
                        "key in a file that others may write",
                        key(false),
                        keys("authorized_keys", "ssh-ed25519 AAAAx ann\n", true),
                        List.of("who may write: others -> ann"),
                        List.of("give .ssh back to ann", "edit ~ann/.ssh/authorized_keys")),
                new Case(
                        "key that is absent from a file that others may write",
                        key(true),
                        keys("authorized_keys", "", true),
                        List.of(),
                        List.of()),
                new Case(
                        "key that others may replace at a path",
                        new AuthorizedKeyResource(new KeyFile("ann", "/etc/keys/ann"), ANN, false, false),
                        file("/etc/keys/ann", regular(0666, "ssh-ed25519 AAAAx ann\n")),
                        List.of("mode: 0666 -> 0644"),
                        List.of("set attributes of /etc/keys/ann")),
                new Case(
                        "key whose options changed, beside a comment and another key",
                        new AuthorizedKeyResource(new KeyFile("ann", "/etc/keys/ann"), ANN, false, false),
                        file(
                                "/etc/keys/ann",
                                regular(0644, "# ssh-ed25519 AAAAx\nno-pty ssh-ed25519 AAAAx\nssh-rsa AAAAy")),
                        List.of("key line: no-pty ssh-ed25519 AAAAx -> ssh-ed25519 AAAAx ann"),
                        List.of("edit /etc/keys/ann")),
                new Case(
                        "host whose key changed, but not for the other name in its line",
                        knownHost("ssh-ed25519 AAAAnew"),
                        file(
                                "/etc/ssh/ssh_known_hosts",
                                regular(
                                        0644,
                                        "git.example.com,other ssh-ed25519 AAAAold\ngit.example.com ssh-rsa AAAArsa\n")),
                        List.of(
                                "key line: git.example.com,other ssh-ed25519 AAAAold -> other ssh-ed25519 AAAAold",
                                "key: null -> ssh-ed25519 ...AAAAnew"),
                        List.of("edit /etc/ssh/ssh_known_hosts")),
                new Case(
                        "host whose name is hashed",
                        knownHost(HASHED_KEY),
                        file("/etc/ssh/ssh_known_hosts", regular(0644, HASHED_NAME + " " + HASHED_KEY)),
                        List.of(),
                        List.of()),
                new Case(
                        "host to forget, whose name is hashed",
                        new KnownHostResource(new KeyFile("ann", "known_hosts"), "git.example.com", List.of()),
                        keys(
                                "known_hosts",
                                HASHED_NAME + " ssh-rsa AAAAold\n@revoked git.example.com ssh-rsa AAAAlost\n",
                                false),
                        List.of("key: ssh-rsa ...AAAAold -> null"),
                        List.of("edit ~ann/.ssh/known_hosts")),
                new Case(
                        "user whose account and password get limits",
                        user(new Expiry(true, Map.of(Days.MAX, 90L, Days.WARN, 7L, Days.EXPIRES, -1L))),
                        shadow(Password.OPEN, Map.of(Days.MAX, 99999L, Days.WARN, 7L, Days.EXPIRES, 20849L)),
                        List.of(
                                "password_expire_max: 99999 -> 90",
                                "expires: 2027-01-31 -> never",
                                "password_lock: false -> true"),
                        List.of("set when ann expires", "lock the password of ann")),
                new Case(
                        "user without a password to unlock",
                        user(new Expiry(false, Map.of())),
                        shadow(Password.NONE, Map.of()),
                        List.of(),
                        List.of()),
                new Case(
                        "new user with limits",
                        user(new Expiry(null, Map.of(Days.MAX, 90L))),
                        Map.of(
                                UsersSource.of("ann", false),
                                UserAccount.ABSENT,
                                ShadowSource.of("ann"),
                                ShadowSource.Entry.ABSENT),
                        List.of("user: absent -> present", "password_expire_max: null -> 90"),
                        List.of("add user ann")),
                new Case(
                        "precompiled locale",
                        new LocaleResource("de_DE.UTF-8", false, false),
                        with(file("/etc/locale.gen", FileState.ABSENT), Locales.of("de_DE.UTF-8"), true),
                        List.of(),
                        List.of()),
                alternative(
                        "alternative that follows the priorities",
                        "/bin/ed",
                        "auto",
                        List.of("path: auto -> /bin/ed"),
                        List.of("set alternative editor to /bin/ed")),
                alternative("alternative that is selected", "/bin/ed", "/bin/ed", List.of(), List.of()),
                alternative(
                        "alternative that should follow the priorities again",
                        null,
                        "/bin/ed",
                        List.of("path: /bin/ed -> auto"),
                        List.of("set alternative editor to auto")),
                alternative("alternative that follows them already", null, "auto", List.of(), List.of()),
                firewall(
                        "port of a firewall that is on",
                        Map.of("/etc/suil/firewall.nft", regular(0644, "x")),
                        List.of("type: absent -> file", "mode: null -> 0644", "content: null -> tcp"),
                        List.of("write the firewall rules web")),
                firewall(
                        "port of a firewall that is off",
                        Map.of(),
                        List.of(
                                "type: absent -> file",
                                "mode: null -> 0644",
                                "content (no effect without 'firewall: default'): null -> tcp"),
                        List.of("write /etc/suil/firewall/web.nft")),
                certificate(
                        "certificate that is valid for long enough",
                        new Certificate("2027-01-31", 30, Set.of("a", "b"), true),
                        List.of(),
                        List.of()),
                certificate(
                        "certificate that expires soon, for other names",
                        new Certificate("2027-01-30", 29, Set.of("a", "c"), true),
                        List.of("expires: 2027-01-30 -> in 365 days", "names: a, c -> a, b"),
                        List.of("create the certificate /etc/a.pem")),
                certificate(
                        "certificate with another key",
                        new Certificate("2027-01-31", 30, Set.of("a", "b"), false),
                        List.of("key: another -> of this certificate"),
                        List.of("create the certificate /etc/a.pem")),
                certificate(
                        "certificate whose key has another mode",
                        new Certificate("2027-01-31", 30, Set.of("a", "b"), true),
                        "0640",
                        List.of("mode: 0600 -> 0640"),
                        List.of("set attributes of /etc/a.key")),
                new Case(
                        "user to be removed",
                        new UserAbsent("ann", false),
                        user(Set.of(), null),
                        List.of("user: present -> absent"),
                        List.of("remove user ann")));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void planMatchesTheCase(Case expected) {
        Plan plan = expected.resource().plan(Facts.of(expected.facts()), false);
        assertThat(plan.changes().stream().map(PlanCasesTest::text)).containsExactlyElementsOf(expected.changes());
        assertThat(plan.operations().stream().map(Operation::summary)).containsExactlyElementsOf(expected.operations());
    }

    private static String text(Change change) {
        if (change instanceof Change.Content content) {
            byte[] from = content.from();
            return content.what() + ": " + (from == null ? null : new String(from)) + " -> " + new String(content.to());
        }
        Change.Attribute attribute = (Change.Attribute) change;
        return attribute.what() + ": " + attribute.from() + " -> " + attribute.to();
    }

    private static Map<Fact<?, ?>, Object> swap(String fstab, Mounts.State state) {
        return with(file("/etc/fstab", regular(0644, fstab)), Mounts.of("/swap", "/swap none swap"), state);
    }

    private static Case archive(String name, String url, String stamp, List<String> changes) {
        return new Case(
                name,
                new ArchiveResource("/srv", url, null, "", Attributes.ANY, Unpacking.all("tar", 0)),
                unpacked(stamp),
                changes,
                changes.isEmpty() ? List.of() : List.of("unpack " + url + " into /srv"));
    }

    private static Map<Fact<?, ?>, Object> unpacked(String stamp) {
        Map<Fact<?, ?>, Object> known = new HashMap<>(file("/srv/.suil-archive", regular(0644, stamp)));
        known.putAll(file("/srv", Attributes.ANY.predict(FileState.Type.DIRECTORY, FileState.ABSENT, "0755")));
        known.putAll(file("/y.tar", regular(0644, "new")));
        return known;
    }

    @Test
    void unknownLatestVersionPredictsAFailureWithItsCause() {
        Resource newest = packages("curl", Map.of("latest", "true", "default_release", "sid"));

        assertThat(missing(newest, PackageStatus.NEWEST, true))
                .containsExactly("the package index cannot be updated: 'apt-get update' on the host shows why");
        assertThat(missing(newest, PackageStatus.NEWEST, false))
                .containsExactly("no repository on the host has the release sid");
        assertThat(missing(newest, "7.1", true)).isEmpty();
        assertThat(missing(new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, false), "", true))
                .singleElement()
                .asString()
                .startsWith("the host cannot list its upgrades");
    }

    private static List<String> missing(Resource resource, String candidate, boolean release) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        for (Need need : resource.needs()) {
            for (Fact<?, ?> fact : need.reads()) {
                facts.put(
                        fact,
                        fact.key() instanceof AptKey
                                ? new PackageStatus(true, "7.0", null, candidate)
                                : fact.source() instanceof AptUpgrades ? PackageUpgrades.UNKNOWN : release);
            }
        }
        return resource.needs().stream()
                .filter(need -> !need.isMet(Facts.of(facts), Set.of()))
                .map(Need::missing)
                .toList();
    }

    @Test
    void upgradeAndPackageInOneRunDoNotDuplicateWork() {
        Facts before =
                Facts.of(upgrades(new PackageUpgrades(Map.of("curl", new PackageUpgrades.Step("7.0", "7.1")), true)));
        Resource upgrade = new UpgradeResource(Apt.INSTANCE, IndexFields.ANY, true);
        Resource exact = new PackageResource(Apt.INSTANCE, List.of("curl"), new PackageState.Version("7.1"));
        Facts known = before.with(Map.of(AptUnlisted.of("curl"), false));

        Facts upgraded = known.with(upgrade.plan(known, false).predicted());
        assertThat(exact.plan(upgraded, false)).isEqualTo(Plan.nothing());

        Facts installed = known.with(exact.plan(known, false).predicted());
        assertThat(upgrade.plan(installed, false)).isEqualTo(Plan.nothing());
    }

    private static Map<Fact<?, ?>, Object> mounted(String fstab, Mounts.State state) {
        Map<Fact<?, ?>, Object> known = new HashMap<>(file("/etc/fstab", regular(0644, fstab + "\n")));
        known.put(Mounts.of("/srv", "/dev/b /srv ext4 defaults 0 0"), state);
        return known;
    }

    @Test
    void maskedUnitMustBeUnmaskedBeforeStartingOrEnabling() {
        Facts masked = Facts.of(Map.of(SystemdUnits.of("x.service"), MASKED));
        for (SystemdServiceResource service : List.of(
                new SystemdServiceResource("x", true, null, null), new SystemdServiceResource("x", null, true, null))) {
            assertThatExceptionOfType(PlanException.class)
                    .isThrownBy(() -> service.plan(masked, false))
                    .withMessageContaining("x.service is masked: 'masked: false' unmasks it");
        }
    }

    private static AuthorizedKeyResource key(boolean absent) {
        return new AuthorizedKeyResource("ann", ANN, false, absent);
    }

    private static KnownHostResource knownHost(String key) {
        return new KnownHostResource(KnownHostResource.GLOBAL, "git.example.com", List.of(SshKey.of(key, "")));
    }

    /** The content of a file in ann's {@code .ssh}. */
    private static Map<Fact<?, ?>, Object> keys(String file, String text, boolean open) {
        return Map.of(
                SshFiles.of("ann", file),
                new SshFiles.Content(Bytes.of(text), open, false),
                UsersSource.of("ann", false),
                Objects.requireNonNull(user(Set.of(), null).get(UsersSource.of("ann", false))));
    }

    private static UserResource user(Expiry expiry) {
        UserResource.Create create = new UserResource.Create(true, false);
        return new UserResource("ann", null, null, Set.of(), false, null, null, null, null, create, expiry);
    }

    private static Map<Fact<?, ?>, Object> shadow(Password password, Map<Days, Long> days) {
        return with(user(Set.of(), null), ShadowSource.of("ann"), new ShadowSource.Entry(password, days));
    }

    /** Facts for packages that apt knows and that no other package needs. */
    private static Map<Fact<?, ?>, Object> apt(Map<String, PackageStatus> packages) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>(Map.of(DpkgInterrupted.FACT, false));
        packages.forEach((name, status) -> {
            facts.put(AptPackages.of(name, true), status);
            facts.put(AptPackages.of(name, false), status);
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

    private static Resource packages(String name, Map<String, Object> fields) {
        return Items.declare("package", List.of(name), fields, ReferenceTest.DEBIAN)
                .get(0);
    }

    private static Map<Fact<?, ?>, Object> upgrades(PackageUpgrades upgrades) {
        boolean autoremove = true;
        return Map.of(
                AptUpgrades.of(null, autoremove),
                upgrades,
                AptPackages.of("curl", false),
                new PackageStatus(true, "7.0", null, null),
                DpkgInterrupted.FACT,
                false);
    }

    private static Map<Fact<?, ?>, Object> restart(FileState asked, FileState pending) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>(file("/run/reboot-required", asked));
        facts.putAll(file("/run/suil/reboot", pending));
        return facts;
    }

    private static Map<Fact<?, ?>, Object> with(Map<Fact<?, ?>, Object> facts, Fact<?, ?> fact, Object answer) {
        Map<Fact<?, ?>, Object> all = new HashMap<>(facts);
        all.put(fact, answer);
        return all;
    }

    private static Map<Fact<?, ?>, Object> file(String path, FileState state) {
        return FilesSource.predict(path, state);
    }

    private static FileResource existing(FileContent content, boolean keep, boolean follow) {
        return new FileResource("/etc/x", content, MODE, false, null, false, new FileResource.Existing(keep, follow));
    }

    /** The state of a link's target file at {@code path}. */
    private static FileState linkTarget(String path) {
        FileState file = regular(0644, "old");
        return new FileState(
                file.type(), file.mode(), file.owner(), file.group(), 3, file.sha256(), file.content(), path);
    }

    public static FileState regular(int mode, String text) {
        Ident root = new Ident("root", 0L);
        return new FileState(FileState.Type.FILE, mode, root, root, 0, null, null, null).withContent(Bytes.of(text));
    }

    private static Case service(
            String name,
            @Nullable Boolean running,
            @Nullable Boolean enabled,
            @Nullable Boolean masked,
            SystemdUnit is,
            List<String> changes,
            List<String> operations) {
        return new Case(
                name,
                new SystemdServiceResource("x", running, enabled, masked),
                Map.of(SystemdUnits.of("x.service"), is),
                changes,
                operations);
    }

    private static Case alternative(
            String name, @Nullable String path, String is, List<String> changes, List<String> operations) {
        return new Case(
                name,
                new AlternativeType("editor", Optional.ofNullable(path)),
                Map.of(Alternatives.of("editor"), new Alternatives.Group(is, List.of("/bin/ed", "/bin/vi"))),
                changes,
                operations);
    }

    /** A firewall port case. The host already has the rules folder and {@code files}. */
    private static Case firewall(
            String name, Map<String, FileState> files, List<String> changes, List<String> operations) {
        Ident root = new Ident("root", 0L);
        FileState folder = new FileState(FileState.Type.DIRECTORY, 0755, root, root, 0, null, null, null);
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        for (String path : List.of("/etc/suil/firewall", "/etc/suil/firewall.nft", "/etc/suil/firewall/web.nft")) {
            FileState none = path.endsWith("firewall") ? folder : FileState.ABSENT;
            facts.putAll(FilesSource.predict(path, files.getOrDefault(path, none)));
        }
        return new Case(name, new FirewallRules("web", Bytes.of("tcp"), false, false), facts, changes, operations);
    }

    private static Case certificate(String name, Certificate is, List<String> changes, List<String> operations) {
        return certificate(name, is, null, changes, operations);
    }

    private static Case certificate(
            String name, Certificate is, @Nullable String mode, List<String> changes, List<String> operations) {
        Map<Fact<?, ?>, Object> facts = new HashMap<>(file("/etc/a.pem", regular(0644, "")));
        facts.putAll(file("/etc/a.key", regular(0600, "")));
        facts.put(Certificates.of("/etc/a.pem", "/etc/a.key"), is);
        Attributes attributes = new Attributes(null, null, mode);
        return new Case(
                name,
                new SelfSignedCertificate("/etc/a.pem", "/etc/a.key", List.of("b", "a"), 30, 365, attributes),
                facts,
                changes,
                operations);
    }

    private static UserResource user(Set<String> groups, boolean exact, @Nullable Bytes password) {
        return new UserResource(
                "ann", null, null, groups, exact, null, null, null, password, new UserResource.Create(true, false));
    }

    private static UserResource userWithInitialPassword() {
        UserResource.Create create = new UserResource.Create(true, false, Bytes.of("$6$first"));
        return new UserResource("ann", null, null, Set.of(), false, null, null, null, null, create);
    }

    private static Map<Fact<?, ?>, Object> user(Set<String> groups, @Nullable Bytes password) {
        UserAccount is = new UserAccount(
                true,
                1000L,
                new Ident("ann", 1000L),
                groups,
                "",
                "/home/ann",
                "/bin/sh",
                password == null ? null : password.sha256());
        Map<Fact<?, ?>, Object> facts = new HashMap<>();
        facts.put(UsersSource.of("ann", false), is);
        facts.put(UsersSource.of("ann", true), is);
        return facts;
    }
}
