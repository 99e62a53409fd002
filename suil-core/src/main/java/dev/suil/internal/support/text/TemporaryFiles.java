package dev.suil.internal.support.text;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises the files that editors and macOS put beside the user's files. Every folder listing leaves them out. */
public final class TemporaryFiles {

    private static final Set<String> NAMES = Set.of(".DS_Store", ".AppleDouble", "__MACOSX", ".localized", "Icon\r");

    /** macOS attributes, and the files of Emacs, LibreOffice and GNOME's editors. */
    private static final List<String> STARTS = List.of("._", ".#", ".~lock.", ".goutputstream-");

    /** Backups of most editors, and the files of JetBrains editors and Kate. */
    private static final List<String> ENDS = List.of("~", "___jb_tmp___", "___jb_old___", ".kate-swp");

    /** Vim and nano hide their swap files. Vim counts down from {@code .swp}. */
    private static final Pattern SWAP = Pattern.compile("(\\..*)?\\.sw[g-px]", Pattern.DOTALL);

    private TemporaryFiles() {}

    /** Whether a file or folder with this name is temporary. */
    public static boolean matches(String name) {
        if (name.isEmpty()) {
            return false;
        }
        for (String end : ENDS) {
            if (name.endsWith(end)) {
                return true;
            }
        }
        return switch (name.charAt(0)) {
            case '#' -> name.length() > 2 && name.endsWith("#");
            case '.' ->
                NAMES.contains(name)
                        || STARTS.stream().anyMatch(name::startsWith)
                        || SWAP.matcher(name).matches();
            default -> NAMES.contains(name);
        };
    }
}
