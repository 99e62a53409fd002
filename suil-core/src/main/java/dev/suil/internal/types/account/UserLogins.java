package dev.suil.internal.types.account;

import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Sh;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The ways in which a user can get in, or is in already. sshd says where it looks for keys. */
final class UserLogins extends PerKeySource<String, UserLogins.Ways> {

    private static final UserLogins INSTANCE = new UserLogins();

    private UserLogins() {
        super("user.logins", StandardCharsets.UTF_8);
    }

    /**
     * @param kinds the words of {@code user-logins.sh}
     * @param keyFiles those that have a key
     */
    record Ways(Set<String> kinds, List<String> keyFiles) {}

    static Fact<String, Ways> of(String user) {
        return new Fact<>(INSTANCE, user);
    }

    /** The ways that are left after the changes that {@code facts} predict, in words. */
    static List<String> left(String user, Facts facts) {
        Ways ways = facts.get(of(user));
        List<String> words = new ArrayList<>();
        if (ways.kinds().contains("password")
                && !Bytes.of("*")
                        .sha256()
                        .equals(facts.get(UsersSource.of(user, true)).passwordDigest())) {
            words.add(Messages.text("UserLogins.password"));
        }
        ways.keyFiles().stream()
                .filter(path -> stillHasKeys(user, path, facts))
                .forEach(path -> words.add(Messages.text("UserLogins.keys", path)));
        Stream.of(
                        Map.entry("certificate", Messages.text("UserLogins.certificate")),
                        Map.entry("command", Messages.text("UserLogins.command")),
                        Map.entry("directory", Messages.text("UserLogins.directory")),
                        Map.entry("processes", Messages.text("UserLogins.processes")),
                        Map.entry("crontab", Messages.text("UserLogins.crontab")))
                .filter(kind -> ways.kinds().contains(kind.getKey()))
                .forEach(kind -> words.add(kind.getValue()));
        return words;
    }

    /** A file in the home is known by its path and by its user. A removal predicts only one of them. */
    private static boolean stillHasKeys(String user, String path, Facts facts) {
        Fact<FileKey, FileState> byPath = FilesSource.content(path, null);
        String ssh = facts.get(UsersSource.of(user, false)).home() + "/.ssh/";
        Fact<String, SshFiles.Content> byUser = SshFiles.of(user, path.substring(path.lastIndexOf('/') + 1));
        if (facts.has(byPath)
                && (!facts.get(byPath).exists()
                        || facts.get(byPath)
                                .bytes()
                                .filter(UserLogins::hasNoKey)
                                .isPresent())) {
            return false;
        }
        return !path.startsWith(ssh)
                || !facts.has(byUser)
                || facts.get(byUser).link()
                || !hasNoKey(facts.get(byUser).bytes());
    }

    private static boolean hasNoKey(Bytes content) {
        return SshKey.lines(List.of(new String(content.toArray(), StandardCharsets.UTF_8)))
                .findAny()
                .isEmpty();
    }

    @Override
    public String script(List<String> keys) {
        return "set -- " + Sh.words(keys) + "\n" + UserActivity.FUNCTIONS + "suil_sshd_settings() (\n"
                + Bundled.text(UserLogins.class, "/dev/suil/internal/module/sshd-settings.sh") + ")\n"
                + Bundled.script(UserLogins.class, "user-logins.sh");
    }

    @Override
    protected Ways read(AnswerReader answer, String key) {
        List<String> files = new ArrayList<>();
        for (String line = answer.peek(); line != null && line.startsWith("keys:"); line = answer.peek()) {
            files.add(answer.next("keys:"));
        }
        return new Ways(Set.copyOf(List.of(answer.next("ways:").split(" "))), List.copyOf(files));
    }

    @Override
    public Object shown(Ways ways) {
        return Map.of("key_files", ways.keyFiles());
    }
}
