package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.internal.types.facts.Ident;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Users in {@code /etc/passwd}, {@code /etc/group} and, if a password matters, {@code /etc/shadow}. Other names are
 * looked up in the host's directory service. The content of {@code /etc/shadow} never leaves the node, only its digest
 * does.
 */
public final class UsersSource extends BuiltInSource<UserKey, UserAccount> {

    public static final UsersSource INSTANCE = new UsersSource();

    private UsersSource() {
        super("user");
    }

    /** The fact for a user. {@code password} adds the password digest. */
    public static Fact<UserKey, UserAccount> of(String name, boolean password) {
        return new Fact<>(INSTANCE, new UserKey(name, password));
    }

    /** The known facts for a user, each changed by {@code change}, and the members of its groups. */
    public static Map<Fact<?, ?>, Object> known(String name, Facts facts, UnaryOperator<UserAccount> change) {
        Map<Fact<?, ?>, Object> known = new HashMap<>(facts.known(List.of(of(name, false), of(name, true)), change));
        if (known.get(of(name, false)) instanceof UserAccount then) {
            known.putAll(MembersSource.predict(name, then.groups(), facts));
        }
        return known;
    }

    @Override
    public String script(List<UserKey> keys) {
        StringBuilder script = new StringBuilder(Bundled.script(UsersSource.class, "users.sh"));
        script.append("suil_users ")
                .append(Sh.words(keys.stream().map(UserKey::name).toList()))
                .append('\n');
        for (UserKey key : keys) {
            if (key.password()) {
                script.append("suil_password ").append(Sh.quote(key.name())).append('\n');
            }
        }
        return script.toString();
    }

    @Override
    public Map<UserKey, UserAccount> parse(byte[] output, List<UserKey> keys) {
        AnswerReader answer = new AnswerReader(name(), output, StandardCharsets.UTF_8);
        List<String[]> groups = new ArrayList<>();
        for (String line = answer.peek(); line != null && line.startsWith("group:"); line = answer.peek()) {
            groups.add(answer.next().split(":", -1));
        }
        List<String[]> entries = new ArrayList<>();
        List<Boolean> fromDirectory = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            String line = answer.peek();
            boolean directory = line != null && line.startsWith("directory:");
            fromDirectory.add(directory);
            entries.add(answer.next(directory ? "directory:" : "user:").split(":", -1));
        }
        Map<UserKey, UserAccount> users = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            UserKey key = keys.get(i);
            String[] entry = entries.get(i);
            if (entry.length != 1 && (entry.length != 7 || !entry[0].equals(key.name()))) {
                throw answer.wrong();
            }
            String digest = key.password() ? answer.next("password:").replaceFirst(" .*", "") : null;
            try {
                users.put(
                        key,
                        entry.length == 1 ? UserAccount.ABSENT : account(entry, groups, digest, fromDirectory.get(i)));
            } catch (NumberFormatException e) {
                throw answer.wrong();
            }
        }
        answer.end();
        return users;
    }

    @Override
    public Object shown(UserAccount user) {
        Map<String, Object> shown = new LinkedHashMap<>();
        shown.put("exists", user.exists());
        if (user.exists()) {
            put(shown, "uid", user.uid());
            put(shown, "group", user.group() == null ? null : user.group().shown());
            shown.put("groups", List.copyOf(user.groups()));
            put(shown, "comment", user.comment());
            put(shown, "home", user.home());
            put(shown, "shell", user.shell());
        }
        return shown;
    }

    private static UserAccount account(
            String[] entry, List<String[]> groups, @Nullable String digest, boolean directory) {
        Long gid = Long.valueOf(entry[3]);
        String primary = null;
        Set<String> others = new TreeSet<>();
        for (String[] group : groups) {
            if (primary == null && group[2].equals(entry[3])) {
                primary = group[1];
            }
            if (List.of(group[3].split(",")).contains(entry[0])) {
                others.add(group[1]);
            }
        }

        Ident group = new Ident(primary, gid);
        return new UserAccount(
                true, Long.valueOf(entry[2]), group, others, entry[4], entry[5], entry[6], digest, directory);
    }

    private static void put(Map<String, Object> shown, String name, @Nullable Object value) {
        if (value != null) {
            shown.put(name, value);
        }
    }

    @Override
    public List<AccessChange> access(UserKey key, UserAccount before, UserAccount after) {
        return AccountAccess.between(key.name(), before, after);
    }
}
