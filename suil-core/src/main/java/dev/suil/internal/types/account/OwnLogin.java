package dev.suil.internal.types.account;

import dev.suil.internal.text.Bundled;
import dev.suil.internal.text.Messages;
import dev.suil.internal.types.base.AnswerReader;
import dev.suil.internal.types.removal.Verdict;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How suil itself is logged in, so that pruning does not take that away. */
public final class OwnLogin implements FactSource<String, OwnLogin.Session> {

    /** The only fact that this source provides. */
    public static final Fact<String, Session> FACT = new Fact<>(new OwnLogin(), "own");

    private OwnLogin() {}

    /**
     * @param logged whether the log of sshd has this login
     * @param keys the fingerprints of the key and of its signer; empty for a password, or if it is not logged
     */
    public record Session(String user, boolean logged, List<String> keys) {}

    /** Whether suil is logged in as {@code user}. */
    static boolean is(String user, Facts facts) {
        return facts.get(FACT).user().equals(user);
    }

    /** The verdict on a thing that this login may need. */
    static Verdict refusal() {
        return Verdict.keep(Messages.text("OwnLogin.needed"));
    }

    @Override
    public String name() {
        return "login";
    }

    @Override
    public String script(List<String> keys) {
        return Bundled.script(OwnLogin.class, "own-login.sh");
    }

    @Override
    public Map<String, Session> parse(byte[] output, List<String> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        String user = answer.next("user:");
        String line = answer.next("log:");
        answer.end();
        List<String> fingerprints = Stream.of(line.split(" "))
                .filter(word -> word.startsWith("SHA256:"))
                .toList();
        boolean logged = !fingerprints.isEmpty() || !line.isEmpty() && !line.contains("Accepted publickey");
        return Map.of(FACT.key(), new Session(user, logged, fingerprints));
    }

    @Override
    public Object shown(Session session) {
        return session.user();
    }
}
