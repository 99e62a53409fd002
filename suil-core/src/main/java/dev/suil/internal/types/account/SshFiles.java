package dev.suil.internal.types.account;

import dev.suil.internal.step.AccessChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.facts.AnswerReader;
import dev.suil.internal.types.facts.OtherUsers;
import dev.suil.internal.types.facts.PerKeySource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Files in users' {@code .ssh} folders, by names such as {@code ~ann/.ssh/authorized_keys}. */
public final class SshFiles extends PerKeySource<String, SshFiles.Content> {

    public static final SshFiles INSTANCE = new SshFiles();

    /** The largest file that is read, in bytes. */
    public static final int LIMIT = 256 * 1024;

    private SshFiles() {
        super("ssh");
    }

    /**
     * The content of a file; empty if the file does not exist.
     *
     * @param open true if another user owns the file or its folder, or can write there; sshd then ignores the file
     * @param link true if the file or its folder is a link, which is not followed
     */
    public record Content(Bytes bytes, boolean open, boolean link) {

        /** No such file. */
        public static final Content NONE = new Content(Bytes.of(""), false, false);
    }

    /** The fact for the file {@code name} in a user's {@code .ssh} folder. */
    public static Fact<String, Content> of(String user, String name) {
        return new Fact<>(INSTANCE, "~" + user + "/.ssh/" + name);
    }

    @Override
    public String script(List<String> keys) {
        return OtherUsers.ENTER + "limit=" + (LIMIT + 1) + "\nset -- " + Sh.words(keys) + "\n"
                + Bundled.script(SshFiles.class, "ssh-files.sh");
    }

    @Override
    protected Content read(AnswerReader answer, String key) {
        String line = answer.matching("(own|open|link) .*");
        try {
            Bytes content = Bytes.of(Base64.getDecoder().decode(line.substring(line.indexOf(' ') + 1)));
            return new Content(content, line.startsWith("open"), line.startsWith("link"));
        } catch (IllegalArgumentException e) {
            throw answer.wrong();
        }
    }

    @Override
    public Object shown(Content file) {
        return Map.of("size", file.bytes().size());
    }

    @Override
    public List<AccessChange> access(String file, Content before, Content after) {
        return file.endsWith("/known_hosts")
                ? List.of()
                : AccountAccess.ofKeys(file.substring(1, file.indexOf('/')), before.bytes(), after.bytes());
    }
}
