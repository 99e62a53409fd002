package dev.suil.internal.types.removal;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.lines.AccessFiles;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** How suil itself is logged in, so that pruning does not take that away. */
public final class SuilLogin extends BuiltInSource<String, SuilLogin.Session> {

    /** The only fact that this source provides. */
    public static final Fact<String, Session> FACT = new Fact<>(new SuilLogin(), "own");

    private SuilLogin() {
        super("login");
    }

    /**
     * @param logged whether the log of sshd has this login
     * @param keys the fingerprints of the key and of its signer; empty for a password, or if it is not logged
     * @param sudo how a rule of sudo can name the user, such as {@code ann} and {@code %ops}; empty without sudo
     */
    public record Session(String user, boolean logged, List<String> keys, List<String> sudo) {}

    /** Whether suil is logged in as {@code user}. */
    public static boolean is(String user, Facts facts) {
        return facts.get(FACT).user().equals(user);
    }

    /** The facts of {@link #needsRule}. */
    public static Set<Fact<?, ?>> readsFor(String path) {
        return AccessFiles.grants(path) ? Set.of(FACT) : Set.of();
    }

    /** Whether a line of the file may be the sudo rule or the key that lets suil work. */
    public static boolean needsRule(String path, String line, Facts facts) {
        if (readsFor(path).isEmpty()) {
            return false;
        }
        Session login = facts.get(FACT);
        if (path.startsWith("/etc/sudoers")) {
            String users = line.strip().replaceAll("\\s*,\\s*", ",").replaceFirst("(?s)\\s.*", "");
            return Stream.of(users.split(",")).anyMatch(login.sudo()::contains);
        }
        Fact<FileKey, FileState> file = FilesSource.content(path, null);
        boolean own = (path + "/").contains("/" + login.user() + "/")
                || path.contains("/.ssh/")
                        && facts.has(file)
                        && facts.get(file).owner().is(login.user());
        return own
                && Stream.of(line.strip().split("\\s+"))
                        .filter(word -> word.matches("AAAA[A-Za-z0-9+/]+={0,3}"))
                        .anyMatch(blob -> login.keys().contains(fingerprint(blob)));
    }

    /** Why such a line stays. */
    public static String whyKept(String path) {
        return path.startsWith("/etc/sudoers") ? Messages.text("FileRemoval.ownRule") : Messages.text("SuilLogin.key");
    }

    /** The fingerprint of an encoded key, as {@code ssh-keygen -l} and sshd print it. */
    public static String fingerprint(String blob) {
        Bytes key;
        try {
            key = Bytes.of(Base64.getDecoder().decode(blob));
        } catch (IllegalArgumentException e) {
            key = Bytes.of(blob); // a damaged line on the host
        }
        return "SHA256:"
                + Base64.getEncoder()
                        .withoutPadding()
                        .encodeToString(HexFormat.of().parseHex(key.sha256()));
    }

    /** The verdict on an object that this login may need. */
    public static Verdict refusal() {
        return Verdict.keep(Messages.text("SuilLogin.needed"));
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(SuilLogin.class, "suil-login.sh");
    }

    @Override
    public Map<String, Session> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        String user = answer.next("user:");
        List<String> sudo = Stream.of(answer.next("sudo:").split(" "))
                .filter(name -> !name.isEmpty())
                .toList();
        String line = answer.next("log:");
        answer.end();
        List<String> fingerprints = Stream.of(line.split(" "))
                .filter(word -> word.startsWith("SHA256:"))
                .toList();
        boolean logged = !fingerprints.isEmpty() || !line.isEmpty() && !line.contains("Accepted publickey");
        return Map.of(FACT.key(), new Session(user, logged, fingerprints, sudo));
    }

    @Override
    public Object shown(Session session) {
        return session.user();
    }
}
