package dev.suil.internal.plan.risk;

import dev.suil.internal.plan.DueChange;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.support.text.Message;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.internal.types.file.KeySearch;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.removal.Precious;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the steps that delete or overwrite a private key of the host, or let every user read it. New content for a key
 * that suil wrote is a rotation.
 */
public final class KeyRisks {

    /** The files whose content goes, by the step that causes that. */
    private final Map<ResourceId, List<Disclosures.Found>> lost = new HashMap<>();

    /** The files that keep their content and get a mode that lets others read them. Each has its new state. */
    private final Map<ResourceId, List<Disclosures.Found>> opened = new HashMap<>();

    /** @param facts the host before the changes */
    public KeyRisks(List<DueChange> changes, Facts facts, Ledger ledger) {
        Lazy<Map<String, String>> written = new Lazy<>(ledger::writtenFiles);
        for (DueChange change : changes) {
            Resource resource = change.item().declared().resource();
            ResourceId id = change.item().id();
            for (Disclosures.Found file : Disclosures.files(resource, facts).toList()) {
                FileState before = file.state();
                if (before.size() == 0
                        || before.size() > FilesSource.CONTENT_LIMIT
                        || !(change.work().predicted().get(file.fact()) instanceof FileState then)) {
                    continue;
                }
                if (resource.fills().contains(file.declared())) {
                    if (then.isFile()
                            ? isOverwritten(before, then) && !file.hasDigestIn(written.get())
                            : then.type() != FileState.Type.UNKNOWN) {
                        lost.computeIfAbsent(id, any -> new ArrayList<>()).add(file);
                    }
                } else if (then.isFile() && (then.mode() & ~before.mode() & 04) != 0) {
                    opened.computeIfAbsent(id, any -> new ArrayList<>())
                            .add(new Disclosures.Found(file.fact(), file.declared(), file.path(), then));
                }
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
    public Set<Fact<?, ?>> reads() {
        Set<Fact<?, ?>> reads = new HashSet<>();
        Stream.concat(lost.values().stream(), opened.values().stream())
                .flatMap(List::stream)
                .filter(file -> file.state().content() == null)
                .forEach(file -> reads.add(KeySearch.in(file.path())));
        opened.values().stream()
                .flatMap(List::stream)
                .flatMap(file -> FilePrivacy.foldersAbove(file.path()))
                .forEach(reads::add);
        return reads;
    }

    /** Returns {@code step} with a risk for each key that it destroys or opens. */
    public PlannedResource withRisks(PlannedResource step, Facts facts) {
        Stream<Message> losses = lost.getOrDefault(step.id(), List.of()).stream()
                .filter(file -> Precious.holdsPrivateKey(file.path(), "") || hasKey(file, facts))
                .map(file -> Message.of("KeyRisks.lost", file.declared()));
        Stream<Message> leaks = opened.getOrDefault(step.id(), List.of()).stream()
                .filter(file -> hasKey(file, facts)
                        && !FilePrivacy.isPrivate(file.path(), file.state().mode(), facts))
                .map(file -> Message.of(
                        "OpenSecret.key", file.declared(), file.state().modeText()));
        return step.withRisks(Stream.concat(losses, leaks).distinct().toList());
    }

    private static boolean hasKey(Disclosures.Found file, Facts facts) {
        return file.state().content() == null
                ? facts.get(KeySearch.in(file.path()))
                : Precious.hasKeyLine(text(file.state()));
    }
}
