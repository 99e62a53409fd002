package dev.suil.internal.plan.risk;

import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.state.ledger.Ledger;
import dev.suil.internal.step.Disclosure;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.contract.CustomFiles;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.internal.types.lines.TextChange;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.resource.Bytes;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which lines of each changed file may be shown, by its permissions on the host. */
public final class Disclosures {

    private final Facts facts;
    private final Lazy<Map<String, String>> declared;

    /** A regular file that a resource reads, at its path without links. */
    record Found(Fact<?, ?> fact, String declared, String path, FileState state) {

        /** @param digests the start of a digest for each declared path */
        boolean hasDigestIn(Map<String, String> digests) {
            String digest = digests.get(declared);
            return digest != null && Objects.toString(state.sha256(), "").startsWith(digest);
        }
    }

    /** @param facts the host before the changes */
    public Disclosures(Facts facts, Ledger ledger) {
        this.facts = facts;
        this.declared = new Lazy<>(ledger::declaredFiles);
    }

    /** The folders above the changed files that {@code facts} lack, such as those behind a link. */
    public static Set<Fact<?, ?>> reads(NodeWork due, Facts facts) {
        return due.resources().stream()
                .filter(step -> step.changes().stream().anyMatch(Disclosures::hasOldLines))
                .flatMap(step -> files(step.declared().resource(), facts))
                .filter(file -> (file.state().mode() & 04) != 0)
                .flatMap(file -> FilePrivacy.foldersAbove(file.path()))
                .filter(folder -> !facts.has(folder))
                .collect(Collectors.toSet());
    }

    private static boolean hasOldLines(StepChange change) {
        return change.content() != null && !change.content().isNew();
    }

    static Stream<Found> files(Resource resource, Facts facts) {
        return resource.reads().stream()
                .flatMap(fact -> fact.key() instanceof FileKey key
                                && facts.has(fact)
                                && facts.get(fact) instanceof FileState file
                                && file.isFile()
                        ? Stream.of(new Found(
                                fact,
                                key.path(),
                                Objects.requireNonNullElse(file.target(), file.realOr(key.path())),
                                file))
                        : Stream.empty());
    }

    /** The changes of a step, each with its {@link Disclosure}. */
    public List<StepChange> changes(PlannedResource step) {
        Resource resource = step.declared().resource();
        return step.changes().stream()
                .map(change -> hasOldLines(change) && change.disclosure() == Disclosure.PUBLIC
                        ? change.with(disclosure(resource, change))
                        : change)
                .toList();
    }

    /** The private text that a failed operation of a step may quote, in lines, by the name of its source. */
    public Map<String, Bytes> privateContents(PlannedResource step) {
        Resource resource = step.declared().resource();
        Map<String, Bytes> contents = new HashMap<>();
        Set<String> words = new CustomFiles(resource, facts).words();
        if (!words.isEmpty()) {
            // A custom type can arrange the text in other lines.
            contents.put(step.id().toString(), Bytes.of(String.join("\n", words)));
        } else if (changes(step).stream().noneMatch(change -> change.disclosure() == Disclosure.PRIVATE_PART)) {
            return contents;
        }
        files(resource, facts)
                .filter(this::isPrivate)
                .forEach(file -> file.state().bytes().ifPresent(content -> contents.put(file.path(), content)));
        return contents;
    }

    private Disclosure disclosure(Resource resource, StepChange change) {
        return files(resource, facts)
                .filter(file -> file.state().content() != null && isPrivate(file))
                .map(file -> change.content() instanceof TextChange
                        ? Disclosure.PRIVATE_PART
                        : file.hasDigestIn(declared.get()) ? Disclosure.PRIVATE_OWN : Disclosure.PRIVATE_FOREIGN)
                .max(Comparator.naturalOrder())
                .orElse(Disclosure.PUBLIC);
    }

    /** A folder that was missing when it was read has come during the apply, with any mode. */
    private boolean isPrivate(Found file) {
        return FilePrivacy.isPrivate(file.path(), file.state().mode(), facts)
                || FilePrivacy.foldersAbove(file.path())
                        .anyMatch(folder ->
                                facts.has(folder) && !facts.get(folder).exists());
    }
}
