package dev.suil.internal.plan.node;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.prune.Ledger;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.base.FileState;
import dev.suil.internal.types.base.FilesSource;
import dev.suil.internal.types.file.KeySearch;
import dev.suil.internal.types.removal.Precious;
import dev.suil.plan.PlannedResource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the steps that delete or overwrite a private key. New content for a key that suil wrote is a rotation. */
final class LostKeys {

    /** The files whose content goes, by the step that causes that. */
    private final Map<ResourceId, List<Disclosures.Found>> lost = new HashMap<>();

    /** @param facts the host before the changes */
    LostKeys(List<DueChange> changes, Facts facts, Ledger ledger) {
        Lazy<Map<String, String>> written = new Lazy<>(ledger::writtenFiles);
        for (DueChange change : changes) {
            Resource resource = change.item().declared().resource();
            List<Disclosures.Found> own = Disclosures.files(resource, facts)
                    .filter(file -> file.state().size() > 0
                            && file.state().size() <= FilesSource.CONTENT_LIMIT
                            && change.work().predicted().get(file.fact()) instanceof FileState then
                            && resource.fills().contains(file.declared())
                            && (then.isFile()
                                    ? isOverwritten(file.state(), then) && !file.hasDigestIn(written.get())
                                    : then.type() != FileState.Type.UNKNOWN))
                    .toList();
            if (!own.isEmpty()) {
                lost.put(change.item().id(), own);
            }
        }
    }

    /** A file that only gets other lines around its key loses nothing. */
    private static boolean isOverwritten(FileState before, FileState after) {
        List<String> old = lines(before);
        int start = IntStream.range(0, old.size())
                .filter(at -> Precious.holdsPrivateKey("", old.get(at)))
                .findFirst()
                .orElse(0);
        int end = IntStream.range(0, old.size())
                .filter(at -> Precious.holdsPrivateKey("", old.get(at)))
                .max()
                .orElse(-1);
        return before.sha256() != null
                && after.sha256() != null
                && !before.sha256().equals(after.sha256())
                && (end < 0 || Collections.indexOfSubList(lines(after), old.subList(start, end + 1)) < 0);
    }

    private static List<String> lines(FileState file) {
        return text(file).lines().map(String::strip).toList();
    }

    private static String text(FileState file) {
        return file.bytes()
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.ISO_8859_1))
                .orElse("");
    }

    /** The host searches the files whose content it has not sent. */
    Set<Fact<?, ?>> reads() {
        return lost.values().stream()
                .flatMap(List::stream)
                .filter(file -> file.state().content() == null)
                .map(file -> KeySearch.in(file.path()))
                .collect(Collectors.toSet());
    }

    /** Returns {@code step} with a risk for each key that it destroys. */
    PlannedResource withRisks(PlannedResource step, Facts facts) {
        return PlanEdits.withRisks(
                step,
                lost.getOrDefault(step.id(), List.of()).stream()
                        .filter(file -> Precious.holdsPrivateKey(file.path(), "")
                                || Precious.hasKeyLine(text(file.state()))
                                || file.state().content() == null && facts.get(KeySearch.in(file.path())))
                        .map(file -> Message.of("LostKeys.risk", file.declared()))
                        .toList());
    }
}
