package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.step.AccessChange.Effect;
import dev.suil.internal.step.Way;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The access that the changes of an account and of its key files give and end. */
public final class AccountAccess {

    private static final Pattern NO_SHELL = Pattern.compile(".*/(nologin|false)");
    private static final long FIRST_PERSON = 1000;

    private AccountAccess() {}

    static List<AccessChange> between(String name, UserAccount before, UserAccount after) {
        List<AccessChange> found = new ArrayList<>();
        if (logsIn(before) != logsIn(after)) {
            found.add(AccessChange.of(logsIn(after) ? Effect.BEGINS : Effect.ENDS, Way.ACCOUNT, name, ""));
        }
        found.addAll(AccessChange.between(Way.GROUP, name, groups(name, before), groups(name, after)));
        if (isRoot(before) != isRoot(after)) {
            found.add(AccessChange.of(
                    isRoot(after) ? Effect.BEGINS : Effect.ENDS, Way.RIGHT, name, Messages.text("AccountAccess.root")));
        }
        String old = before.passwordDigest();
        String fresh = after.passwordDigest();
        if (old != null && fresh != null && !old.equals(fresh) && !(isNone(old) && isNone(fresh))) {
            found.add(AccessChange.changed(
                    name, "password", "another", isNone(fresh) ? "none" : Message.of("Change.asDeclared")));
        }
        return found;
    }

    /** Whether it is the digest of an entry in {@code /etc/shadow} that no password matches. */
    private static boolean isNone(String digest) {
        return Stream.of("*", "!", "!!", "!*")
                .anyMatch(none -> Bytes.of(none).sha256().equals(digest));
    }

    public static boolean isShell(@Nullable String shell) {
        return shell == null || !NO_SHELL.matcher(shell).matches();
    }

    /** The account of a service counts only through its keys. */
    private static boolean logsIn(UserAccount account) {
        long uid = Objects.requireNonNullElse(account.uid(), FIRST_PERSON);
        return account.exists()
                && !UserRemoval.isClosed(account)
                && isShell(account.shell())
                && (uid == 0 || uid >= FIRST_PERSON);
    }

    private static boolean isRoot(UserAccount account) {
        return Long.valueOf(0).equals(account.uid());
    }

    /** The primary group gives its rights like any other. */
    private static Set<String> groups(String name, UserAccount account) {
        Set<String> groups = new TreeSet<>(account.groups());
        if (account.group() != null && !account.group().is(name) && !UserRemoval.isClosed(account)) {
            groups.add(account.group().shown());
        }
        return groups;
    }

    static List<AccessChange> between(String name, ShadowSource.Entry before, ShadowSource.Entry after) {
        List<AccessChange> found = new ArrayList<>();
        long expired = before.days().getOrDefault(ShadowSource.Days.EXPIRES, -1L);
        long expires = after.days().getOrDefault(ShadowSource.Days.EXPIRES, expired);
        if (expires != expired) {
            found.add(AccessChange.changed(
                    name,
                    "expires",
                    Expiry.shown(ShadowSource.Days.EXPIRES, expired),
                    Expiry.shown(ShadowSource.Days.EXPIRES, expires)));
        }
        boolean locks = after.password() == ShadowSource.Password.LOCKED;
        if (before.password() != after.password()
                && before.password() != ShadowSource.Password.NONE
                && after.password() != ShadowSource.Password.NONE) {
            found.add(AccessChange.changed(name, "password_lock", Boolean.toString(!locks), Boolean.toString(locks)));
        }
        return found;
    }

    /** Another comment does not make another key. */
    static List<AccessChange> ofKeys(String user, Bytes before, Bytes after) {
        Map<String, String> old = keys(before);
        Map<String, String> then = keys(after);
        return AccessChange.between(Way.KEY, user, old.keySet(), then.keySet()).stream()
                .map(key -> key.withWhat(then.getOrDefault(key.what(), old.getOrDefault(key.what(), ""))))
                .toList();
    }

    private static Map<String, String> keys(Bytes file) {
        Map<String, String> keys = new LinkedHashMap<>();
        SshKey.lines(List.of(new String(file.toArray(), StandardCharsets.UTF_8)))
                .flatMap(line -> SshKey.find(line).stream())
                .forEach(key -> keys.putIfAbsent(key.before() + " " + key.blob(), key.withOptions()));
        return keys;
    }
}
