package dev.suil.internal.types.account;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.support.text.Bundled;
import dev.suil.internal.types.lines.FileEdit;
import dev.suil.internal.types.lines.TextFile;
import dev.suil.internal.types.lines.TextLines;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds and removes whole lines in a key file. Comments are preserved. As in {@link TextLines}, each character is one
 * byte.
 *
 * @param removed the lines to remove
 * @param added the lines that the file must have
 * @param exact true to remove all other lines too
 */
public record KeysEdit(List<String> removed, List<String> added, boolean exact) implements FileEdit {

    @Override
    public TextLines apply(TextLines old) {
        TextLines kept = old.without(this::isUnwanted);
        List<String> missing =
                added.stream().filter(line -> kept.last(line::equals) < 0).toList();
        return kept.replace(kept.size(), kept.size(), missing);
    }

    /** For sshd, a byte order mark is part of the first line. */
    @Override
    public TextFile apply(TextFile old) {
        TextLines lines = TextLines.of(old.bytes());
        TextLines then = apply(lines);
        return then.equals(lines) ? old : new TextFile(then.bytes());
    }

    private boolean isUnwanted(String line) {
        return removed.contains(line) || exact && !added.contains(line) && !isComment(line);
    }

    static boolean isComment(String line) {
        return line.isBlank() || line.strip().startsWith("#");
    }

    /** The differences between {@code old} and the result, key by key. */
    List<StepChange> changes(Bytes old) {
        List<String> before = TextLines.of(old).lines();
        List<String> after = TextLines.of(apply(old)).lines();
        List<String> more = new ArrayList<>(after);
        more.removeAll(before);
        List<StepChange> changes = new ArrayList<>();
        for (String line : before) {
            if (!after.contains(line)) {
                Optional<String> changed =
                        more.stream().filter(other -> isSameKey(line, other)).findFirst();
                changed.ifPresent(more::remove);
                changes.add(
                        changed.isPresent()
                                ? StepChange.of("key line", text(line), text(changed.get()))
                                : StepChange.of("key", shown(line), null).ofItems(List.of(shown(line)), List.of()));
            }
        }
        more.forEach(
                line -> changes.add(StepChange.of("key", null, shown(line)).ofItems(List.of(), List.of(shown(line)))));
        return changes;
    }

    private static boolean isSameKey(String line, String other) {
        Optional<String> blob = SshKey.find(line).map(SshKey::blob);
        return blob.isPresent() && blob.equals(SshKey.find(other).map(SshKey::blob));
    }

    private static String shown(String line) {
        return SshKey.find(text(line)).map(SshKey::shown).orElse("...");
    }

    private static String text(String line) {
        return new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** For a file in a home: lines that write {@code $tmp} from {@code $old} and the {@link #input} in {@code $in}. */
    public String script() {
        return Bundled.script(KeysEdit.class, "keys-edit.sh");
    }

    public Bytes input() {
        StringBuilder lines = new StringBuilder(exact ? "exact\n" : "\n");
        removed.forEach(line -> lines.append('-').append(line).append('\n'));
        added.forEach(line -> lines.append('+').append(line).append('\n'));
        return Bytes.of(lines.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public boolean removes() {
        return added.isEmpty();
    }

    @Override
    public String type() {
        return "key";
    }

    @Override
    public String name() {
        return "all";
    }
}
