package dev.suil.internal.plan.warn;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.edit.BlockEdit;
import dev.suil.internal.types.edit.EditResource;
import dev.suil.internal.types.edit.Ere;
import dev.suil.internal.types.edit.LineEdit;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Bytes;
import dev.suil.resource.Facts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds new settings of sshd that land under a {@code Match} line. Such a block ends only with its file. */
final class MatchBlocks {

    private static final Pattern FILES = Pattern.compile("/etc/ssh/sshd_config([.]d/[^/]+[.]conf)?");
    private static final Pattern MATCH = Pattern.compile("(?i)\\s*Match[\\s=].*");
    private static final Pattern MATCH_ALL = Pattern.compile("(?i)\\s*Match[\\s=]+all\\s*(#.*)?");

    private MatchBlocks() {}

    static List<String> warnings(Outlook<?> outlook) {
        List<String> warnings = new ArrayList<>();
        for (int i = 0; i < outlook.changes().size(); i++) {
            DueChange change = outlook.changes().get(i);
            if (change.resource() instanceof EditResource edit
                    && FILES.matcher(edit.file().path()).matches()
                    && isNew(edit, lines(edit, outlook.before(i)), lines(edit, outlook.before(i + 1)))) {
                matchAbove(edit, lines(edit, outlook.atTheEnd()))
                        .ifPresent(at -> warnings.add(
                                Pitfalls.warning(change.item(), Messages.text("MatchBlocks.under", at + 1))));
            }
        }
        return warnings;
    }

    /** {@code before} cannot move what the file has already. */
    private static boolean isNew(EditResource edit, List<String> before, List<String> after) {
        return after.size() > before.size() && edit.markers().stream().noneMatch(before::contains);
    }

    /** The index of the line that limits the first setting of {@code edit}, unless that looks meant. */
    private static Optional<Integer> matchAbove(EditResource edit, List<String> file) {
        Bytes text = edit.text();
        String setting = (text == null ? List.<String>of() : TextLines.of(text).lines())
                .stream()
                        .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                        .findFirst()
                        .orElse(" ");
        if (Character.isWhitespace(setting.charAt(0)) || MATCH.matcher(setting).matches()) {
            return Optional.empty();
        }
        int at = file.lastIndexOf(
                edit.markers().isEmpty()
                        ? setting
                        : TextLines.bytesOf(edit.markers().get(0)));
        while (at >= 0 && !MATCH.matcher(file.get(at)).matches()) {
            at--;
        }
        String after = edit.edit() instanceof BlockEdit block
                ? block.anchor().after()
                : edit.edit() instanceof LineEdit line ? line.anchor().after() : null;
        return Optional.of(at)
                .filter(found ->
                        found >= 0 && !MATCH_ALL.matcher(file.get(found)).matches())
                .filter(found -> after == null || !Ere.finding("after", after).test(file.get(found)));
    }

    private static List<String> lines(EditResource edit, Facts facts) {
        TextFile file = facts.get(FilesSource.content(edit.file().path(), null)).text();
        return file == null ? List.of() : file.lines().lines();
    }
}
