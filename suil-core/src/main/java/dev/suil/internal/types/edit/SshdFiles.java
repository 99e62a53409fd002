package dev.suil.internal.types.edit;

import dev.suil.internal.types.file.FileResource;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import dev.suil.resource.Resource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The layout of sshd's files. A {@code Match} line limits all settings after it, up to the next one or the end of its
 * file, so a setting for all logins must come before the first.
 */
public final class SshdFiles {

    public static final String FOLDER = "/etc/ssh/";
    public static final String MAIN = FOLDER + "sshd_config";

    private static final Pattern PATHS = Pattern.compile(MAIN + "([.]d/[^/]+[.]conf)?");
    private static final Pattern MATCH = Pattern.compile("(?i)\\s*Match[\\s=].*");
    private static final Pattern MATCH_ALL = Pattern.compile("(?i)\\s*Match[\\s=]+all\\s*(#.*)?");
    private static final Pattern BEGIN = Pattern.compile("#.*\\bBEGIN\\b.*");
    private static final Pattern END = Pattern.compile("#.*\\bEND\\b.*");

    /**
     * What a resource writes into a file.
     *
     * @param anchor null if it is the whole content
     */
    public record Written(
            String path, Bytes content, @Nullable Anchor anchor) {}

    private SshdFiles() {}

    /** Empty unless {@code resource} writes known text into a file below {@code /etc/ssh}. */
    public static Optional<Written> written(Resource resource) {
        Optional<Written> written = Optional.empty();
        if (resource instanceof EditResource edit && edit.file().path().startsWith(FOLDER)) {
            Anchor anchor = edit.edit() instanceof BlockEdit block
                    ? block.anchor()
                    : edit.edit() instanceof LineEdit line ? line.anchor() : Anchor.END;
            written = Optional.ofNullable(edit.text())
                    .map(text -> new Written(edit.file().path(), text, anchor));
        } else if (resource instanceof FileResource file && file.path().startsWith(FOLDER)) {
            written = Optional.ofNullable(file.content()).map(text -> new Written(file.path(), text, null));
        }
        return written;
    }

    public static boolean has(String path) {
        return PATHS.matcher(path).matches();
    }

    public static boolean isMatch(String line) {
        return MATCH.matcher(line).matches();
    }

    /** Whether the settings after this line hold only for some logins. */
    public static boolean limits(String line) {
        return isMatch(line) && !MATCH_ALL.matcher(line).matches();
    }

    /** Whether the first setting among these lines is written like one for all logins: without indentation. */
    public static boolean startGlobally(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .findFirst()
                .filter(line -> !Character.isWhitespace(line.charAt(0)) && !isMatch(line))
                .isPresent();
    }

    /** The position of the {@code Match} that limits a line at {@code position}; -1 if none does. */
    static int blockOf(TextLines file, int position) {
        int at = file.part(0, position).last(SshdFiles::isMatch);
        return at >= 0 && limits(file.lines().get(at)) ? at : -1;
    }

    /** The place for a new setting: above the first {@code Match} and its comments, and not between two markers. */
    static int endOfGlobals(TextLines file) {
        int at = file.first(0, SshdFiles::isMatch);
        if (at < 0) {
            return file.size();
        }
        TextLines above = file.part(0, at);
        int begin = above.last(BEGIN.asMatchPredicate());
        int end = above.last(END.asMatchPredicate());
        return begin > end ? begin : Math.max(end, above.last(line -> !line.startsWith("#"))) + 1;
    }
}
