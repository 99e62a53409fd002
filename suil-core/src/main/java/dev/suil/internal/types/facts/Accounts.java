package dev.suil.internal.types.facts;

import dev.suil.internal.support.text.Bundled;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Users and groups as programs find them, by name or by number. Accounts from a directory service are included; the
 * service is queried only for accounts that the host's own files do not have.
 */
public final class Accounts extends BuiltInSource<Accounts.Key, Accounts.Entry> {

    public static final Accounts INSTANCE = new Accounts();

    private Accounts() {
        super("account");
    }

    /** The kind of an account. */
    public enum Kind {
        USER("passwd"),
        GROUP("group");

        private final String database;

        Kind(String database) {
            this.database = database;
        }
    }

    /** @param account a name or a number */
    public record Key(Kind kind, String account) {
        @Override
        public String toString() {
            return kind.database + ":" + account;
        }
    }

    /** @param name empty if there is no such account */
    public record Entry(String name, String id) {

        /** No such account. */
        public static final Entry NONE = new Entry("", "");

        public boolean exists() {
            return !name.isEmpty();
        }
    }

    public static Fact<Key, Entry> of(Kind kind, String account) {
        return new Fact<>(INSTANCE, new Key(kind, account));
    }

    /**
     * Predicts the facts about the account {@code name} after a change.
     *
     * @param before its number; null if that is not known
     * @param then its number after the change; null if that is not known
     */
    public static Map<Fact<?, ?>, Object> predict(
            Kind kind, String name, boolean exists, @Nullable Long before, @Nullable Long then) {
        Map<Fact<?, ?>, Object> predicted = new HashMap<>();
        if (before != null) {
            predicted.put(of(kind, before.toString()), Entry.NONE);
        }
        Entry entry = exists ? new Entry(name, then == null ? "" : then.toString()) : Entry.NONE;
        if (exists && then != null) {
            predicted.put(of(kind, then.toString()), entry);
        }
        predicted.put(of(kind, name), entry);
        return predicted;
    }

    @Override
    public String script(List<Key> keys) {
        return "set -- " + Sh.words(keys.stream().map(Accounts::word).toList()) + "\n"
                + Bundled.script(Accounts.class, "accounts.sh");
    }

    @Override
    public Map<Key, Entry> parse(byte[] output, List<Key> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        Map<String, Entry> found = new HashMap<>();
        for (String line = answer.next(); !line.equals("end"); line = answer.next()) {
            int space = line.indexOf(' ');
            int colon = line.lastIndexOf(':');
            if (space < 0) {
                throw answer.wrong();
            }
            found.put(
                    line.substring(0, space),
                    colon < space
                            ? Entry.NONE
                            : new Entry(line.substring(space + 1, colon), line.substring(colon + 1)));
        }
        answer.end();
        return byKey(keys, key -> found.getOrDefault(word(key), Entry.NONE));
    }

    /** The name of a group can have spaces, but no slash. */
    private static String word(Key key) {
        return key.toString().replace(' ', '/');
    }

    @Override
    public Object shown(Entry entry) {
        return entry.exists() ? entry.name() : false;
    }
}
