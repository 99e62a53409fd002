package dev.suil.internal.plan.show;

import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.secret.PlainSecretMask;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.internal.yaml.YamlWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A node's configuration in two records, ready to be compared. What one of them hides is hidden in both, because older
 * records hide nothing.
 *
 * @param hidden the paths of the values that look the same only because they are hidden
 */
public record RecordedConfigs(String before, String after, List<String> hidden) {

    public static RecordedConfigs of(String before, String after) {
        if (!before.contains(PlainSecretMask.MARK) && !after.contains(PlainSecretMask.MARK)) {
            return new RecordedConfigs(before, after, List.of());
        }
        @Nullable Value old = parsed(before);
        @Nullable Value fresh = parsed(after);
        if (old == null || fresh == null) {
            return new RecordedConfigs(before, after, before.equals(after) ? List.of("config.yaml") : List.of());
        }
        Set<String> hidden = new TreeSet<>();
        return new RecordedConfigs(
                YamlWriter.write(hiddenAs(old, fresh, KeyPath.ROOT, hidden)),
                YamlWriter.write(hiddenAs(fresh, old, KeyPath.ROOT, hidden)),
                List.copyOf(hidden));
    }

    private static @Nullable Value parsed(String yaml) {
        return YamlReader.readPlain(yaml.getBytes(StandardCharsets.UTF_8), "config.yaml")
                                .root()
                        instanceof Mapping mapping
                ? mapping
                : null;
    }

    private static Value hiddenAs(Value own, @Nullable Value other, KeyPath path, Set<String> hidden) {
        if (own instanceof Mapping mapping && other instanceof Mapping theirs) {
            Entries<Value> entries = mapping.entries();
            ArrayEntries.Builder<Value> shown = new ArrayEntries.Builder<>();
            for (int i = 0; i < entries.size(); i++) {
                String key = entries.key(i);
                shown.add(
                        key,
                        entries.keyOrigin(i),
                        hiddenAs(entries.value(i), theirs.entries().get(key), path.child(key), hidden));
            }
            return new Mapping(shown.build(), mapping.origin());
        } else if (own instanceof Sequence list && other instanceof Sequence theirs) {
            List<Value> shown = new ArrayList<>(list.items());
            for (int i = 0; i < Math.min(shown.size(), theirs.items().size()); i++) {
                shown.set(i, hiddenAs(shown.get(i), theirs.items().get(i), path, hidden));
            }
            return new Sequence(shown, list.origin());
        } else if (own instanceof Scalar scalar
                && !scalar.isNull()
                && other instanceof Scalar theirs
                && theirs.text().contains(PlainSecretMask.MARK)) {
            String text = PlainSecretMask.of(path.segments().get(path.segments().size() - 1), scalar.text());
            if (text.equals(theirs.text()) || scalar.text().equals(theirs.text())) {
                hidden.add(path.toString());
                return theirs;
            }
            return text.equals(scalar.text()) ? own : Scalar.text(text, scalar.origin());
        }
        return own;
    }
}
