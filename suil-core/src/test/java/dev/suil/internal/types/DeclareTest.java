package dev.suil.internal.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.suil.OsFacts;
import dev.suil.internal.types.account.AuthorizedKeyResource;
import dev.suil.internal.types.account.Expiry;
import dev.suil.internal.types.account.GroupResource;
import dev.suil.internal.types.account.KeyFile;
import dev.suil.internal.types.account.KnownHostResource;
import dev.suil.internal.types.account.ShadowSource.Days;
import dev.suil.internal.types.account.SshKey;
import dev.suil.internal.types.account.UserResource;
import dev.suil.internal.types.base.Attributes;
import dev.suil.internal.types.base.Fetched;
import dev.suil.internal.types.base.FileContent;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.database.MariadbUserType;
import dev.suil.internal.types.database.PostgresqlPort;
import dev.suil.internal.types.database.PostgresqlUserType;
import dev.suil.internal.types.edit.Anchor;
import dev.suil.internal.types.edit.BlockResource;
import dev.suil.internal.types.edit.EditedFile;
import dev.suil.internal.types.edit.LineEdit;
import dev.suil.internal.types.edit.LineResource;
import dev.suil.internal.types.edit.LineRewrite;
import dev.suil.internal.types.edit.ReplaceEdit;
import dev.suil.internal.types.edit.ReplaceResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.file.GivenContent;
import dev.suil.internal.types.file.LinkResource;
import dev.suil.internal.types.network.CertificateCheck;
import dev.suil.internal.types.network.FirewallDefault;
import dev.suil.internal.types.network.FirewallRules;
import dev.suil.internal.types.network.SelfSignedCertificate;
import dev.suil.internal.types.packages.Apt;
import dev.suil.internal.types.packages.IndexFields;
import dev.suil.internal.types.packages.PackageOptions;
import dev.suil.internal.types.packages.PackageResource;
import dev.suil.internal.types.packages.PackageState;
import dev.suil.internal.types.packages.RestartResource;
import dev.suil.internal.types.packages.UpgradeResource;
import dev.suil.internal.types.service.CronResource;
import dev.suil.internal.types.service.SystemdServiceResource;
import dev.suil.internal.types.source.ArchiveResource;
import dev.suil.internal.types.source.GitResource;
import dev.suil.internal.types.source.Unpacking;
import dev.suil.internal.types.system.AlternativeType;
import dev.suil.internal.types.system.MountResource;
import dev.suil.internal.types.system.SwapResource;
import dev.suil.internal.types.system.SysctlResource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Command;
import dev.suil.resource.NodeContext;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceType.BadResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how an item's fields are turned into resources or errors. */
class DeclareTest {

    private static final List<SshKey> KEY = List.of(SshKey.of("ssh-rsa AAAAone a", ""));
    private static final List<SshKey> HOST_KEY = List.of(SshKey.of("ssh-rsa AAAAone", ""));

    record Good(String type, List<String> names, Map<String, Object> fields, List<Resource> declared) {}

    record Bad(String type, String name, Map<String, Object> fields, String message) {}

    static Stream<Good> good() {
        Attributes any = Attributes.ANY;
        return Stream.of(
                new Good(
                        "file",
                        List.of("/etc/motd"),
                        Map.of("content", "hi", "owner", "ann", "group", "1000", "mode", "644"),
                        List.of(FileResource.of("/etc/motd", Bytes.of("hi"), new Attributes("ann", "1000", "0644")))),
                new Good(
                        "file",
                        List.of("/etc/motd/"),
                        Map.of("template", "motd", "owner", "", "mode", ""),
                        List.of(FileResource.of("/etc/motd", Bytes.of("template motd"), any))),
                new Good(
                        "file",
                        List.of("/a", "/b"),
                        Map.of("content", ""),
                        List.of(FileResource.of("/a", Bytes.of(""), any), FileResource.of("/b", Bytes.of(""), any))),
                new Good("file", List.of("/a"), Map.of("absent", "true"), List.of(FileResource.absent("/a"))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "https://x/y", "checksum", "sha256:" + "0".repeat(64), "mode", "755"),
                        List.of(FileResource.fetched(
                                "/a", "https://x/y", "sha256:" + "0".repeat(64), new Attributes(null, null, "0755")))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "https://x/y", "checksum", "SHA512:https://x/SUMS", "mode", "u+x"),
                        List.of(FileResource.fetched(
                                "/a", "https://x/y", "sha512:https://x/SUMS", new Attributes(null, null, "u+x")))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "https://x/y"),
                        List.of(existing(new Fetched("https://x/y", ""), true, false))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("url", "file:///y", "follow", "yes"),
                        List.of(existing(new Fetched("file:///y", ""), false, true))),
                new Good(
                        "file",
                        List.of("/a"),
                        Map.of("content", "x", "force", "no"),
                        List.of(existing(new GivenContent(Bytes.of("x")), true, false))),
                new Good(
                        "directory",
                        List.of("/srv"),
                        Map.of("source", "www", "owner", "ann", "mode", "750"),
                        List.of(
                                DirectoryResource.of("/srv", new Attributes("ann", null, "0750")),
                                DirectoryResource.of("/srv/a", new Attributes("ann", null, "0750")),
                                DirectoryResource.of("/srv/a/b", new Attributes("ann", null, "0750")),
                                FileResource.of(
                                        "/srv/a/b/c", Bytes.of("file www/a/b/c"), new Attributes("ann", null, null)),
                                FileResource.of(
                                        "/srv/a/d", Bytes.of("file www/a/d"), new Attributes("ann", null, null)),
                                FileResource.of("/srv/e", Bytes.of("file www/e"), new Attributes("ann", null, "0755")),
                                new LinkResource("/srv/inside", "a/d", true, new Attributes("ann", null, null)),
                                FileResource.of(
                                        "/srv/outside",
                                        Bytes.of("file www/outside"),
                                        new Attributes("ann", null, null)))),
                new Good(
                        "directory",
                        List.of("/a/"),
                        Map.of("absent", "true", "recurse", "true"),
                        List.of(new DirectoryResource("/a", any, true, true))),
                new Good(
                        "line",
                        List.of("/a"),
                        Map.of("text", "x y", "match", "^x ", "create", "true"),
                        List.of(new LineResource(
                                new EditedFile("/a", true, null, false), "x y", "^x ", Anchor.END, false))),
                new Good(
                        "line",
                        List.of("/a"),
                        Map.of("text", "b \\1", "match", "^a (.*)", "backrefs", "true", "firstmatch", "true"),
                        List.of(new LineResource(
                                new EditedFile("/a", false, null, false), new LineRewrite("^a (.*)", "b \\1", true)))),
                new Good(
                        "line",
                        List.of("/a"),
                        Map.of("search_string", "[x]", "absent", "true"),
                        List.of(new LineResource(
                                new EditedFile("/a", false, null, false),
                                new LineEdit(null, "[x]", new LineEdit.Search(true, false), Anchor.END, true)))),
                new Good(
                        "replace",
                        List.of("/a"),
                        Map.of("match", " +$", "text", "", "after", "^y"),
                        List.of(new ReplaceResource(
                                new EditedFile("/a", false, null, false), new ReplaceEdit(" +$", "", "^y", null)))),
                new Good(
                        "block",
                        List.of("/a"),
                        Map.of("content", "x", "after", "^y"),
                        List.of(new BlockResource(
                                new EditedFile("/a", false, null, false),
                                BlockResource.MARKER,
                                Bytes.of("x"),
                                new Anchor("^y", null)))),
                new Good(
                        "cron",
                        List.of("job"),
                        Map.of("command", "date +%F \\%", "hour", "4", "user", "ann"),
                        List.of(CronResource.of("job", "# managed by suil\n* 4 * * * ann date +\\%F \\%\n"))),
                new Good(
                        "cron",
                        List.of("job"),
                        Map.of("command", "date", "schedule", "@daily", "disabled", "true", "environment", "A=b"),
                        List.of(CronResource.of("job", "# managed by suil\nA=b\n# @daily root date\n"))),
                new Good(
                        "cron",
                        List.of("a", "b"),
                        Map.of("absent", "true"),
                        List.of(CronResource.absent("a"), CronResource.absent("b"))),
                new Good(
                        "authorized_key",
                        List.of("ann", "bob"),
                        Map.of("key", "ssh-rsa AAAAone a", "path", "/etc/ssh/keys/%u"),
                        List.of(
                                new AuthorizedKeyResource(new KeyFile("ann", "/etc/ssh/keys/ann"), KEY, false, false),
                                new AuthorizedKeyResource(new KeyFile("bob", "/etc/ssh/keys/bob"), KEY, false, false))),
                new Good(
                        "known_host",
                        List.of("Git.example.com"),
                        Map.of("key", "ssh-rsa AAAAone root@git"),
                        List.of(new KnownHostResource(KnownHostResource.GLOBAL, "git.example.com", HOST_KEY))),
                new Good(
                        "known_host",
                        List.of("git", "db"),
                        Map.of(
                                "key",
                                "# git:2222 SSH-2.0-OpenSSH_9.2\n[git]:2222 ssh-rsa AAAAone\n[db]:2222 ssh-rsa AAAAtwo\n",
                                "port",
                                "2222",
                                "user",
                                "ann"),
                        List.of(
                                new KnownHostResource(new KeyFile("ann", "known_hosts"), "[git]:2222", HOST_KEY),
                                new KnownHostResource(
                                        new KeyFile("ann", "known_hosts"),
                                        "[db]:2222",
                                        List.of(SshKey.of("ssh-rsa AAAAtwo", ""))))),
                new Good(
                        "known_host",
                        List.of("192.0.2.1", "2001:db8::1"),
                        Map.of("absent", "true"),
                        List.of(
                                new KnownHostResource(KnownHostResource.GLOBAL, "192.0.2.1", List.of()),
                                new KnownHostResource(KnownHostResource.GLOBAL, "2001:db8::1", List.of()))),
                new Good(
                        "user",
                        List.of("ann"),
                        Map.of(
                                "expires", "2027-01-31",
                                "password_lock", "yes",
                                "password_expire_max", "90",
                                "password_expire_min", "0",
                                "password_expire_warn", "-1",
                                "password_expire_account_disable", "never"),
                        List.of(user(
                                null,
                                new Expiry(
                                        true,
                                        Map.of(
                                                Days.EXPIRES, 20849L,
                                                Days.MAX, 90L,
                                                Days.MIN, 0L,
                                                Days.WARN, -1L,
                                                Days.INACTIVE, -1L))))),
                new Good(
                        "user",
                        List.of("ann"),
                        Map.of("password", "$6$a$b", "password_lock", "yes"),
                        List.of(user("!$6$a$b", Expiry.UNCHANGED))),
                new Good(
                        "sysctl",
                        List.of(
                                "net.ipv4.tcp_rmem",
                                "net/ipv4/conf/eth0.1/forwarding",
                                "net.ipv4.conf.eth0/2.forwarding"),
                        Map.of("value", "1\t2  3"),
                        List.of(
                                new SysctlResource("net/ipv4/tcp_rmem", "1 2 3"),
                                new SysctlResource("net/ipv4/conf/eth0.1/forwarding", "1 2 3"),
                                new SysctlResource("net/ipv4/conf/eth0.2/forwarding", "1 2 3"))),
                new Good(
                        "sysctl",
                        List.of("vm.swappiness"),
                        Map.of("absent", "true", "file", "/etc/sysctl.conf"),
                        List.of(new SysctlResource("vm/swappiness", null, "/etc/sysctl.conf"))),
                new Good(
                        "mount",
                        List.of("/srv/a b"),
                        Map.of("device", "tmpfs", "type", "tmpfs", "options", List.of("ro", "size=1m")),
                        List.of(new MountResource("/srv/a b", "tmpfs /srv/a\\040b tmpfs ro,size=1m 0 0", null))),
                new Good(
                        "mount",
                        List.of("/srv", "/mnt"),
                        Map.of("mounted", "false"),
                        List.of(new MountResource("/srv", null, false), new MountResource("/mnt", null, false))),
                new Good(
                        "mount",
                        List.of("/dev/shm"),
                        Map.of("absent", "true"),
                        List.of(new MountResource("/dev/shm", "", null))),
                new Good(
                        "mount",
                        List.of("/swapfile"),
                        Map.of("type", "swap", "options", "pri=5", "mounted", "true"),
                        List.of(new SwapResource("/swapfile", "/swapfile none swap pri=5 0 0", true))),
                new Good(
                        "mount",
                        List.of("/dev/sdb2"),
                        Map.of("type", "swap", "absent", "true"),
                        List.of(new SwapResource("/dev/sdb2", "", false))),
                new Good(
                        "archive",
                        List.of("/a"),
                        Map.of("url", "https://x/y.tgz?z=1", "strip", "1", "mode", "750", "owner", "ann"),
                        List.of(new ArchiveResource(
                                "/a",
                                "https://x/y.tgz?z=1",
                                null,
                                "",
                                new Attributes("ann", null, "0750"),
                                Unpacking.all("tar.gz", 1)))),
                new Good(
                        "archive",
                        List.of("/a"),
                        Map.of("source", "y.zip", "include", List.of("bin/", "*.conf"), "exclude", "doc"),
                        List.of(new ArchiveResource(
                                "/a",
                                null,
                                Bytes.of("file y.zip"),
                                "sha256:" + Bytes.of("file y.zip").sha256(),
                                any,
                                new Unpacking("zip", 0, List.of("bin", "*.conf"), List.of("doc"))))),
                new Good(
                        "git",
                        List.of("/a"),
                        Map.of("repository", "https://x/y"),
                        List.of(new GitResource("/a", "https://x/y", "HEAD", false, false))),
                new Good(
                        "git",
                        List.of("/a"),
                        Map.of(
                                "repository",
                                "git@x:y",
                                "depth",
                                "3",
                                "submodules",
                                "false",
                                "key_file",
                                "/root/key",
                                "accept_hostkey",
                                "true"),
                        List.of(new GitResource(
                                "/a",
                                "git@x:y",
                                "HEAD",
                                false,
                                false,
                                new GitResource.Fetch(3, false, "/root/key", true),
                                Set.of()))),
                new Good(
                        "alternative",
                        List.of("vi", "editor"),
                        Map.of("path", "/usr/bin/vim.basic"),
                        List.of(
                                new AlternativeType("vi", Optional.of("/usr/bin/vim.basic")),
                                new AlternativeType("editor", Optional.of("/usr/bin/vim.basic")))),
                new Good(
                        "alternative",
                        List.of("editor"),
                        Map.of("path", "auto"),
                        List.of(new AlternativeType("editor", Optional.empty()))),
                new Good("link", List.of("/a"), Map.of("target", "../b"), List.of(LinkResource.of("/a", "../b"))),
                new Good(
                        "postgresql_user",
                        List.of("shop"),
                        Map.of("attributes", "CREATEDB", "privileges", Map.of("a", " temporary,CONNECT", "b", "read")),
                        List.of(new PostgresqlUserType(
                                "shop",
                                Optional.empty(),
                                Optional.of(List.of("createdb")),
                                Optional.empty(),
                                Optional.of(Map.of("a", "CONNECT, TEMPORARY", "b", "read")),
                                new PostgresqlPort(Optional.empty(), Optional.empty()),
                                false))),
                new Good(
                        "mariadb_user",
                        List.of("shop", "a@b@%"),
                        Map.of(
                                "password",
                                "",
                                "privileges",
                                Map.of("my_shop.*", "all", "*.*", "grant, Binlog Monitor")),
                        Stream.of("shop@localhost", "a@b@%")
                                .<Resource>map(name -> new MariadbUserType(
                                        name,
                                        Optional.empty(),
                                        Optional.of(Map.of("my_shop.*", "ALL", "*.*", "GRANT, REPLICATION CLIENT")),
                                        false))
                                .toList()),
                new Good(
                        "package",
                        List.of("curl", "g++", "curl"),
                        Map.of(),
                        List.of(new PackageResource(Apt.INSTANCE, List.of("curl", "g++"), new PackageState.Present()))),
                new Good(
                        "package",
                        List.of("nginx"),
                        Map.of("default_release", "sid", "cache_valid_time", "60", "hold", "true"),
                        List.of(new PackageResource(
                                Apt.INSTANCE,
                                List.of("nginx"),
                                new PackageState.Present(),
                                new PackageOptions(
                                        new IndexFields(false, Optional.of(60L)),
                                        Optional.of("sid"),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of(true),
                                        false,
                                        false)))),
                new Good(
                        "upgrade",
                        List.of("all"),
                        Map.of("update_cache", "true", "reboot", "true"),
                        List.of(
                                new UpgradeResource(Apt.INSTANCE, new IndexFields(true, Optional.empty()), false),
                                new RestartResource())),
                new Good(
                        "service",
                        List.of("nginx", "a.timer", "b@c"),
                        Map.of("running", "true"),
                        List.of(
                                new SystemdServiceResource("nginx.service", true, null, null),
                                new SystemdServiceResource("a.timer", true, null, null),
                                new SystemdServiceResource("b@c.service", true, null, null))),
                new Good(
                        "user",
                        List.of("ann"),
                        Map.of("groups", List.of("adm", "web"), "system", "true", "uid", "999"),
                        List.of(new UserResource(
                                "ann",
                                999L,
                                null,
                                Set.of("adm", "web"),
                                false,
                                null,
                                null,
                                null,
                                null,
                                new UserResource.Create(false, true)))),
                new Good(
                        "group",
                        List.of("web"),
                        Map.of("gid", "990"),
                        List.of(new GroupResource("web", Optional.of(990L), false, false))),
                new Good(
                        "firewall",
                        List.of("web"),
                        Map.of(
                                "ports",
                                List.of("443", "80", "8000-8010", "8005-8020"),
                                "protocol",
                                List.of("tcp", "udp"),
                                "from",
                                List.of("192.0.2.0/24", "2001:db8::1")),
                        List.of(new FirewallRules("web", Bytes.of("""
                                        ip saddr 192.0.2.0/24 tcp dport { 80, 443, 8000-8020 } accept
                                        ip saddr 192.0.2.0/24 udp dport { 80, 443, 8000-8020 } accept
                                        ip6 saddr 2001:db8::1 tcp dport { 80, 443, 8000-8020 } accept
                                        ip6 saddr 2001:db8::1 udp dport { 80, 443, 8000-8020 } accept
                                        """), true, false))),
                new Good(
                        "firewall",
                        List.of("ssh"),
                        Map.of("ports", "22"),
                        List.of(new FirewallRules("ssh", Bytes.of("tcp dport { 22 } accept\n"), false, false))),
                new Good(
                        "firewall",
                        List.of("office"),
                        Map.of("from", "192.0.2.1"),
                        List.of(new FirewallRules("office", Bytes.of("ip saddr 192.0.2.1 accept\n"), true, false))),
                new Good(
                        "firewall",
                        List.of("default"),
                        Map.of("policy", "reject"),
                        List.of(new FirewallDefault("reject"))),
                new Good("firewall", List.of("default"), Map.of("absent", "true"), List.of(new FirewallDefault(null))),
                new Good(
                        "certificate",
                        List.of("/etc/ssl/site.pem"),
                        Map.of(),
                        List.of(new CertificateCheck("/etc/ssl/site.pem", 30))),
                new Good(
                        "certificate",
                        List.of("/a.pem"),
                        Map.of(
                                "self_signed",
                                List.of("WWW.example.com", "2001:db8::1"),
                                "key",
                                "/a.key",
                                "mode",
                                "640"),
                        List.of(new SelfSignedCertificate(
                                "/a.pem",
                                "/a.key",
                                List.of("www.example.com", "2001:db8:0:0:0:0:0:1"),
                                30,
                                365,
                                new Attributes(null, null, "0640")))),
                new Good(
                        "command",
                        List.of("make", "x"),
                        Map.of("creates", "/x", "timeout", "5"),
                        List.of(new CommandResource(
                                "make x",
                                new Command(List.of("make", "x"), false),
                                "/x",
                                null,
                                null,
                                null,
                                null,
                                Duration.ofSeconds(5)))),
                new Good(
                        "command",
                        List.of("make"),
                        Map.of("creates", "/x", "name", "all of it"),
                        List.of(new CommandResource(
                                "all of it", new Command(List.of("make"), true), "/x", null, null, null, null, null))));
    }

    static Stream<Bad> bad() {
        return Stream.of(
                new Bad("line", "/a", Map.of(), "needs text"),
                new Bad("line", "/a", Map.of("text", "a\nb"), "must be one line"),
                new Bad("line", "/a", Map.of("text", "a", "match", "^b"), "match must also match text"),
                new Bad("line", "/a", Map.of("text", "a", "match", "^a", "absent", "true"), "not both"),
                new Bad("line", "/a", Map.of("text", "a", "after", "a", "before", "b"), "not both"),
                new Bad("line", "/a", Map.of("text", "a", "match", "\\w+"), "[[:space:]]"),
                new Bad("line", "/a", Map.of("text", "a", "match", "a", "search_string", "a"), "not both"),
                new Bad("line", "/a", Map.of("text", "a", "search_string", "^a"), "search_string must also match text"),
                new Bad("line", "/a", Map.of("search_string", "a\nb", "absent", "true"), "must be one line"),
                new Bad("line", "/a", Map.of("text", "a", "backrefs", "true"), "backrefs needs match"),
                new Bad(
                        "line",
                        "/a",
                        Map.of("text", "a", "match", "a", "backrefs", "true", "create", "true"),
                        "no line"),
                new Bad("replace", "/a", Map.of("match", "a"), "needs 'text'"),
                new Bad("replace", "/a", Map.of("match", "a", "text", "aa"), "a+ instead of a"),
                new Bad("replace", "/a", Map.of("match", "(a)", "text", "\\2"), "no such group"),
                new Bad("replace", "/a", Map.of("match", "(a|b)+", "text", "\\1"), "around the whole repetition"),
                new Bad("replace", "/a", Map.of("match", "a\r?$", "text", "b"), "line break"),
                new Bad("block", "/a", Map.of(), "needs content"),
                new Bad("block", "/a", Map.of("content", "a", "marker", "# x"), "{mark}"),
                new Bad("block", "/a", Map.of("content", "# END managed by suil"), "contains the marker"),
                new Bad("cron", "a.b", Map.of("command", "x", "schedule", "@daily"), "is not a valid job name"),
                new Bad("cron", "a", Map.of("command", "x"), "needs a schedule"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "@daily", "hour", "1"), "not both"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "1 2 3"), "is not a valid schedule"),
                new Bad("sysctl", "vm.swappiness", Map.of(), "needs a value"),
                new Bad("sysctl", "../etc/passwd", Map.of("value", "1"), "is not a valid setting name"),
                new Bad("hostname", "a_b", Map.of(), "is not a valid hostname"),
                new Bad("timezone", "../etc/passwd", Map.of(), "is not a valid time zone name"),
                new Bad("locale", "german", Map.of(), "such as de_DE.UTF-8"),
                new Bad("mount", "/srv", Map.of("type", "ext4"), "needs a device"),
                new Bad("mount", "/dev", Map.of("mounted", "false"), "does not unmount"),
                new Bad("mount", "/run", Map.of("mounted", "false"), "does not unmount"),
                new Bad("mount", "/sys/fs/cgroup", Map.of("mounted", "false"), "does not unmount"),
                new Bad("mount", "none", Map.of("type", "swap"), "such as mount: /swapfile"),
                new Bad("mount", "/x", Map.of("type", "swap", "device", "/dev/sdb2"), "such as mount: /swapfile"),
                new Bad("archive", "/a", Map.of("url", "y.tar.gz"), "must start with https://"),
                new Bad("archive", "/a", Map.of("source", "y.tgz", "include", "/bin"), "paths below the directory"),
                new Bad("archive", "/a", Map.of("source", "y.tgz", "mode", "4755"), "three digits"),
                new Bad("archive", "/a", Map.of("source", "y.rar"), "set format"),
                new Bad("archive", "/a", Map.of("source", "y.tgz", "checksum", "md5:1"), "sha256: and 64"),
                new Bad("git", "/a", Map.of("repository", "--upload-pack=x"), "git or file URL"),
                new Bad("git", "/a", Map.of("repository", "https://x/y", "version", "-x"), "is not a valid branch"),
                new Bad("git", "/a", Map.of("repository", "https://x/y", "depth", "0"), "at least 1"),
                new Bad("alternative", "/usr/bin/editor", Map.of(), "is not a valid alternative name"),
                new Bad("alternative", "--all", Map.of(), "is not a valid alternative name"),
                new Bad("alternative", "editor", Map.of("path", "vim"), "must start with /"),
                new Bad("postgresql_user", "a".repeat(64), Map.of(), "at most 63 bytes"),
                new Bad("postgresql_user", "\u00e4".repeat(32), Map.of(), "at most 63 bytes"),
                new Bad("postgresql_user", "a\0b", Map.of(), "no control characters"),
                new Bad("postgresql_user", "a", Map.of("attributes", "nologin"), "list only the attributes"),
                new Bad("postgresql_user", "a", Map.of("privileges", Map.of("b", "SELECT")), "read, write, none"),
                new Bad("postgresql_user", "a", Map.of("password", "nai\u0308ve"), "use ASCII characters"),
                new Bad("postgresql_user", "a", Map.of("port", "0"), "from 1 to 65535"),
                new Bad("postgresql_user", "postgres", Map.of("absent", "true"), "only its password"),
                new Bad("postgresql_database", "template1", Map.of("absent", "true"), "the server itself needs"),
                new Bad("postgresql_database", "a", Map.of("remove_data", "true"), "absent: true"),
                new Bad("mariadb_user", "root", Map.of("privileges", Map.of("*.*", "ALL")), "only its password"),
                new Bad("mariadb_user", "a", Map.of("privileges", Map.of("shop", "ALL")), "such as shop.*"),
                new Bad("mariadb_user", "a", Map.of("privileges", Map.of("*.t", "ALL")), "such as shop.*"),
                new Bad("mariadb_user", "a", Map.of("privileges", Map.of("b.*", "ALL; DROP")), "must be a list"),
                new Bad("mariadb_database", "a", Map.of("charset", "utf8; DROP"), "such as utf8mb4"),
                new Bad("mariadb_database", "mysql", Map.of("absent", "true"), "the server itself needs"),
                new Bad("wait_for", "nothing", Map.of(), "neither a path nor a port"),
                new Bad("run_handlers", "later", Map.of(), "takes yes or no"),
                new Bad("wait_for", "70000", Map.of(), "neither a path nor a port"),
                new Bad("wait_for", "80", Map.of("timeout", "0"), "1 to 86400 seconds"),
                new Bad("http", "localhost:80", Map.of(), "must start with http://"),
                new Bad("http", "http://x", Map.of("status", "ok"), "numbers such as 200"),
                new Bad("http", "http://x", Map.of("timeout", "0"), "1 to 86400 seconds"),
                new Bad("firewall", "web", Map.of(), "needs ports, from or both"),
                new Bad("firewall", "a/b", Map.of("ports", "1"), "is not a valid name for a firewall item"),
                new Bad("firewall", "web", Map.of("ports", "http"), "numbers from 1 to 65535"),
                new Bad("firewall", "web", Map.of("ports", "90-80"), "ranges such as"),
                new Bad("firewall", "web", Map.of("ports", "65536"), "numbers from 1 to 65535"),
                new Bad("firewall", "web", Map.of("ports", "80", "protocol", "http"), "must be tcp, udp or both"),
                new Bad("firewall", "web", Map.of("from", "192.0.2.1", "protocol", "tcp"), "protocol needs ports"),
                new Bad("firewall", "web", Map.of("ports", "80", "from", "example.com"), "addresses or networks"),
                new Bad("firewall", "web", Map.of("ports", "80", "from", "192.0.2.0/33"), "addresses or networks"),
                new Bad("firewall", "web", Map.of("ports", "80", "from", "999.0.2.1"), "addresses or networks"),
                new Bad("firewall", "web", Map.of("ports", "80", "policy", "drop"), "only for the item"),
                new Bad("firewall", "default", Map.of("ports", "80", "policy", "drop"), "takes only policy"),
                new Bad("firewall", "default", Map.of(), "needs a policy"),
                new Bad("firewall", "default", Map.of("policy", "accept"), "drop or reject"),
                new Bad("certificate", "/a", Map.of("key", "/b"), "only for a self_signed certificate"),
                new Bad("certificate", "/a", Map.of("self_signed", "x"), "needs a key"),
                new Bad("certificate", "/a", Map.of("self_signed", "x", "key", "/a"), "in another file"),
                new Bad("certificate", "/a", Map.of("self_signed", "a b", "key", "/b"), "names such as"),
                new Bad(
                        "certificate",
                        "/a",
                        Map.of("self_signed", "x", "key", "/b", "valid_days", "30"),
                        "must be more than days"),
                new Bad("authorized_key", "ann", Map.of("key", "hello"), "not an SSH public key"),
                new Bad("authorized_key", "ann", Map.of("key", "ssh-rsa AAAAone", "path", "/x/%h"), "%u"),
                new Bad("authorized_key", "ann", Map.of("key", "ssh-rsa AAAAone", "path", "x"), "must start with /"),
                new Bad("known_host", "git", Map.of(), "needs a key"),
                new Bad("known_host", "git", Map.of("key", "hello"), "not an SSH public key"),
                new Bad("known_host", "git", Map.of("key", "db ssh-rsa AAAAone"), "the keys are for db, not for git"),
                new Bad("known_host", "[git]:22", Map.of("key", "ssh-rsa AAAAone"), "its port goes into port"),
                new Bad("known_host", "git", Map.of("key", "ssh-rsa AAAAone", "port", "0"), "from 1 to 65535"),
                new Bad("repository", "a b", Map.of("uris", "https://x"), "is not a valid repository name"),
                new Bad("repository", "a", Map.of(), "needs uris"),
                new Bad(
                        "repository",
                        "a",
                        Map.of("uris", "https://x", "key_url", "http://x/y"),
                        "https or a key_checksum"),
                new Bad("repository", "a", Map.of("uris", "https://x", "key_checksum", "x"), "needs key_url"),
                new Bad(
                        "repository",
                        "a",
                        Map.of("uris", "https://x", "suites", "y", "options", Map.of("URIs", "y")),
                        "has a field"),
                new Bad(
                        "repository",
                        "a",
                        Map.of("uris", "https://x", "suites", "y", "options", Map.of("a b", "y")),
                        "one line"),
                new Bad("upgrade", "nginx", Map.of(), "use package with latest"),
                new Bad("upgrade", "all", Map.of("cache_valid_time", "-1"), "number of seconds"),
                new Bad("package", "curl", Map.of("purge", "true"), "absent: true"),
                new Bad("package", "curl", Map.of("autoremove", "true"), "autoremove of upgrade"),
                new Bad("package", "curl", Map.of("hold", "true", "absent", "true"), "hold cannot be used"),
                new Bad("package", "curl", Map.of("url", "https://x/y.deb"), "needs a checksum"),
                new Bad("package", "curl", Map.of("default_release", "-x"), "name of a release"),
                new Bad("package", "curl", Map.of("debconf", Map.of("a b", "c")), "questions with answers"),
                new Bad("package", "curl", Map.of("debconf", Map.of("a/b", "c\nd")), "one line"),
                new Bad("package", "curl=7.1", Map.of(), "use the field version"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "61 * * * *"), "0 to 59"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "* * 0 * *"), "1 to 31"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "*/0 * * * *"), "0 to 59"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "* * * * fri-mon"), "0 to 7"),
                new Bad("cron", "a", Map.of("command", "x", "schedule", "* * * *"), "use five fields"),
                new Bad("repository", "a", Map.of("uris", "https://x", "key", "x"), "armored"),
                new Bad("file", "etc/motd", Map.of(), "must start with /"),
                new Bad("file", "/etc/../motd", Map.of(), "without . and .."),
                new Bad("file", "/", Map.of(), "/ itself"),
                new Bad("file", "/a\0b", Map.of(), "NUL"),
                new Bad("file", "/a", Map.of("content", "x", "source", "y"), "use only one"),
                new Bad("file", "/a", Map.of("content", "x", "absent", "true"), "content cannot be used"),
                new Bad("file", "/a", Map.of("content", "x", "validate", "true"), "%s"),
                new Bad("file", "/a", Map.of("validate", "true %s"), "validate needs content"),
                new Bad("file", "/a", Map.of("force", "no"), "force needs content"),
                new Bad("file", "/a", Map.of("content", "x", "url", "https://x/y"), "use only one"),
                new Bad("file", "/a", Map.of("content", "x", "checksum", "md5:" + "0".repeat(32)), "needs a url"),
                new Bad("file", "/a", Map.of("url", "https://x/y", "checksum", "0".repeat(64)), "takes sha256:"),
                new Bad("file", "/a", Map.of("url", "https://x/y", "checksum", "sha1:0"), "takes sha256:"),
                new Bad("file", "/a", Map.of("follow", "yes", "absent", "true"), "follow cannot be used"),
                new Bad("file", "/a", Map.of("owner", "a:b"), "is not a valid name for a user"),
                new Bad("file", "/a", Map.of("group", "-x"), "is not a valid name for a group"),
                new Bad("directory", "/a", Map.of("recurse", "true"), "recurse needs"),
                new Bad("directory", "/a", Map.of("purge", "true", "absent", "true"), "purge cannot be used"),
                new Bad("link", "/a", Map.of(), "needs a target"),
                new Bad("link", "/a", Map.of("absent", "true", "target", "b"), "target cannot be used"),
                new Bad("package", "curl-", Map.of(), "is not a valid package name"),
                new Bad("package", "-o=x", Map.of(), "is not a valid package name"),
                new Bad("package", "a b", Map.of(), "for several packages, write [a, b]"),
                new Bad("package", "curl", Map.of("version", "1", "latest", "true"), "cannot be used together"),
                new Bad("package", "curl", Map.of("version", "1 2"), "version takes"),
                new Bad("service", "nginx", Map.of(), "running, enabled or masked"),
                new Bad("service", "ngi*", Map.of("running", "true"), "is not a valid service name"),
                new Bad("service", "--now", Map.of("running", "true"), "is not a valid service name"),
                new Bad("service", "getty@", Map.of("running", "true"), "template"),
                new Bad("service", "x", Map.of("running", "true", "masked", "true"), "masked unit"),
                new Bad("user", "a:b", Map.of(), "is not a valid name for a user"),
                new Bad("user", "ann", Map.of("comment", "a:b"), "colon"),
                new Bad("user", "ann", Map.of("password", "in the clear"), "openssl passwd -6"),
                new Bad("user", "ann", Map.of("password", "a:b"), "crypt hash"),
                new Bad("user", "ann", Map.of("initial_password", "in the clear"), "initial_password must be"),
                new Bad("user", "ann", Map.of("password", "!$6$a$b", "password_lock", "no"), "password_lock: no"),
                new Bad("user", "ann", Map.of("expires", "31.1.2027"), "2027-01-31"),
                new Bad("user", "ann", Map.of("expires", "2027-02-30"), "must be a date"),
                new Bad("user", "ann", Map.of("password_expire_max", "90d"), "password_expire_max must be a number"),
                new Bad(
                        "user",
                        "ann",
                        Map.of("password", "$6$a", "initial_password", "$6$b"),
                        "cannot be used together"),
                new Bad("user", "ann", Map.of("uid", "-1"), "from 0 to"),
                new Bad("user", "ann", Map.of("remove_home", "true"), "absent: true"),
                new Bad("group", "-r", Map.of(), "is not a valid name for a group"),
                new Bad("command", "x", Map.of(), "creates, unless, only_if or triggers"),
                new Bad("command", "x", Map.of("triggers", "1", "environment", "x"), "NAME=value"),
                new Bad("command", "x", Map.of("triggers", "1", "environment", "A-B=x"), "letters, digits"),
                new Bad("command", "x", Map.of("creates", "x"), "must start with /"),
                new Bad("command", "x", Map.of("creates", "/x", "timeout", "0"), "at least 1 second"),
                new Bad("command", "x", Map.of("unless", "y", "only_if", "y"), "never run"));
    }

    private static FileResource existing(FileContent content, boolean keep, boolean follow) {
        return new FileResource(
                "/a", content, Attributes.ANY, false, null, false, new FileResource.Existing(keep, follow));
    }

    /** Executable files in a copied folder stay executable unless the symbolic mode removes that permission. */
    @Test
    void relativeModeAppliesToTheDefaultOfEachCopiedFile() {
        assertThat(declare("directory", List.of("/srv"), Map.of("source", "www", "file_mode", "go-rwx"), "debian"))
                .filteredOn(FileResource.class::isInstance)
                .extracting(file -> ((FileResource) file).attributes().mode())
                .containsExactly("go-rwx", "go-rwx", "0700", "go-rwx");
    }

    @ParameterizedTest
    @MethodSource("good")
    void fieldsDeclareTheExpectedResource(Good item) {
        assertThat(declare(item.type(), item.names(), item.fields(), "debian")).isEqualTo(item.declared());
    }

    @ParameterizedTest
    @MethodSource("bad")
    void invalidFieldsAreRefusedWithAHint(Bad item) {
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare(item.type(), List.of(item.name()), item.fields(), "debian"))
                .withMessageContaining(item.message());
    }

    @Test
    void unsupportedFamilyIsReportedWithTheSupportedFamilies() {
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("package", List.of("curl"), Map.of(), "gentoo"))
                .withMessageContaining("gentoo")
                .withMessageContaining("debian");
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("package", List.of("curl"), Map.of("version", "8.0"), "arch"))
                .withMessageContaining("one version");
        assertThat(declare("package", List.of("curl"), Map.of("version", "8.0*"), "alpine"))
                .isNotEmpty();
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("package", List.of("curl"), Map.of("update_cache", "true"), "redhat"))
                .withMessageContaining("supports only version, latest and absent");
        assertThat(declare("upgrade", List.of("all"), Map.of(), "redhat")).hasSize(1);
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("upgrade", List.of("all"), Map.of("reboot", "true"), "redhat"))
                .withMessageContaining("no other fields");
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("service", List.of("x"), Map.of("running", "true"), "openwrt"))
                .withMessageContaining("openwrt")
                .withMessageContaining("OpenRC");
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("firewall", List.of("default"), Map.of("policy", "drop"), "alpine"))
                .withMessageContaining("needs systemd");
        assertThatExceptionOfType(BadResource.class)
                .isThrownBy(() -> declare("service", List.of("x"), Map.of("masked", "true"), "alpine"))
                .withMessageContaining("alpine")
                .withMessageContaining("enabled: no");
        for (Bad other : List.of(
                new Bad("cron", "x", Map.of("command", "x", "schedule", "@daily"), ""),
                new Bad("locale", "de_DE.UTF-8", Map.of(), ""),
                new Bad("repository", "x", Map.of("uris", "https://x"), ""))) {
            assertThatExceptionOfType(BadResource.class)
                    .isThrownBy(() -> declare(other.type(), List.of(other.name()), other.fields(), "alpine"))
                    .withMessageContaining("alpine")
                    .withMessageContaining("debian");
        }
    }

    @Test
    void publicFormOfASecretIsAcceptedAsAPassword() {
        String digest = "sha256:" + "0".repeat(64);
        assertThat(declare("user", List.of("ann"), Map.of("password", digest), "debian"))
                .hasSize(1);
    }

    private static UserResource user(@Nullable String password, Expiry expiry) {
        return new UserResource(
                "ann",
                null,
                null,
                Set.of(),
                false,
                null,
                null,
                null,
                password == null ? null : Bytes.of(password),
                new UserResource.Create(true, false),
                expiry);
    }

    private static List<Resource> declare(String type, List<String> names, Map<String, Object> fields, String family) {
        return Items.declare(
                type, names, fields, new NodeContext("n", "r", new OsFacts(family, "1", null, null, null), Map.of()));
    }
}
