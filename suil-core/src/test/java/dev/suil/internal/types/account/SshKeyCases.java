package dev.suil.internal.types.account;

import static dev.suil.internal.types.Fixtures.directory;
import static dev.suil.internal.types.Fixtures.file;
import static dev.suil.internal.types.Fixtures.regular;

import dev.suil.internal.types.TypeCases;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import org.jspecify.annotations.Nullable;

final class SshKeyCases implements TypeCases {

    private static final List<SshKey> ANN = List.of(new SshKey("AAAAx", "ssh-ed25519 AAAAx ann"));
    /** What {@code ssh-keygen -H} writes for git.example.com. */
    private static final String HASHED_NAME = "|1|fIZDIIF0sIMLIW+IsAPSfE1pU3A=|U/tGccLhlSFvfcN3lPqfTAyswzs=";

    private static final String HASHED_KEY =
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIMXrQTb4zjlL4NnbE3hLaXwq1mOvBkDq8Yy8mN6nWQ0B";
    private static final List<SshKey> KEY = List.of(SshKey.of("ssh-rsa AAAAone a", ""));
    private static final List<SshKey> HOST_KEY = List.of(SshKey.of("ssh-rsa AAAAone", ""));
    private static final List<SshKey> PLAIN_KEY = List.of(new SshKey("AAAAx", "ssh-ed25519 AAAAx"));

    @Override
    public List<Good> good() {
        return List.of(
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
                                new KnownHostResource(KnownHostResource.GLOBAL, "2001:db8::1", List.of()))));
    }

    @Override
    public List<Bad> bad() {
        return List.of(
                new Bad("authorized_key", "ann", Map.of("key", "hello"), "not an SSH public key"),
                new Bad("authorized_key", "ann", Map.of("key", "ssh-rsa AAAAone", "path", "/x/%h"), "%u"),
                new Bad("authorized_key", "ann", Map.of("key", "ssh-rsa AAAAone", "path", "x"), "must start with /"),
                new Bad("authorized_key", "ann", Map.of("key", HASHED_KEY.substring(0, 60)), "cut off or damaged"),
                new Bad("known_host", "git", Map.of("key", HASHED_KEY.substring(0, 60)), "cut off or damaged"),
                new Bad("known_host", "git", Map.of(), "needs a key"),
                new Bad("known_host", "git", Map.of("key", "hello"), "not an SSH public key"),
                new Bad("known_host", "git", Map.of("key", "db ssh-rsa AAAAone"), "the keys are for db, not for git"),
                new Bad("known_host", "[git]:22", Map.of("key", "ssh-rsa AAAAone"), "its port goes into port"),
                new Bad("known_host", "git", Map.of("key", "ssh-rsa AAAAone", "port", "0"), "from 1 to 65535"));
    }

    @Override
    public List<Case> plans() {
        return List.of(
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
                        List.of("edit ~ann/.ssh/known_hosts")));
    }

    @Override
    public List<Sample<?, ?>> samples() {
        return List.of(new Sample<>(
                SshFiles.INSTANCE,
                List.of("~ann/.ssh/authorized_keys", "~bob/.ssh/known_hosts", "~cy/.ssh/known_hosts"),
                "open IyBhYmMKCnNzaC1yc2EgQUFBQSBhCg==\nown \nlink \n",
                Map.of(
                        "~ann/.ssh/authorized_keys",
                        new SshFiles.Content(Bytes.of("# abc\n\nssh-rsa AAAA a\n"), true, false),
                        "~bob/.ssh/known_hosts",
                        SshFiles.Content.NONE,
                        "~cy/.ssh/known_hosts",
                        new SshFiles.Content(Bytes.of(""), false, true))));
    }

    @Override
    public List<Mistake> mistakes() {
        return List.of(
                new Mistake(
                        new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), PLAIN_KEY, false, false),
                        "the user 'ann' does not exist",
                        UserResource.of("ann")),
                new Mistake(
                        new KnownHostResource(new KeyFile("root", "/etc/none/hosts"), "git", PLAIN_KEY),
                        "the directory /etc/none does not exist",
                        directory("/etc/none")));
    }

    @Override
    public @Nullable Object answer(Fact<?, ?> fact) {
        if (fact.source() instanceof SshFiles) {
            return SshFiles.Content.NONE;
        }
        return null;
    }

    @Override
    public List<Resource> resources() {
        List<SshKey> one = List.of(SshKey.of("ssh-rsa AAAAone a", ""));
        List<SshKey> both = List.of(SshKey.of("ssh-rsa AAAAtwo", ""), SshKey.of("ssh-rsa AAAAone", "no-pty"));
        return List.of(
                new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), one, false, false),
                new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), one, false, true),
                new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), one, true, false),
                new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), both, true, false),
                new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), List.of(), true, false),
                new AuthorizedKeyResource(new KeyFile("ann", "/etc/keys/ann"), both, true, false),
                new KnownHostResource(KnownHostResource.GLOBAL, "a", one),
                new KnownHostResource(new KeyFile("ann", "known_hosts"), "a", both),
                new KnownHostResource(new KeyFile("ann", "known_hosts"), "a", List.of()));
    }

    @Override
    public @Nullable Arbitrary<?> states(Fact<?, ?> fact) {
        if (fact.source() instanceof SshFiles) {
            return Combinators.combine(
                            keyStates(), Arbitraries.of(true, false), Arbitraries.of(true, false, false, false))
                    .as(SshFiles.Content::new);
        }
        return null;
    }

    @Override
    public boolean hasNothingToForce(Resource resource, Facts facts) {
        return resource instanceof AuthorizedKeyResource || resource instanceof KnownHostResource;
    }

    private static AuthorizedKeyResource key(boolean absent) {
        return new AuthorizedKeyResource(new KeyFile("ann", "authorized_keys"), ANN, false, absent);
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
                Objects.requireNonNull(UserCases.user(Set.of(), null).get(UsersSource.of("ann", false))));
    }

    /** The content of a key file. */
    private static Arbitrary<Bytes> keyStates() {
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
}
