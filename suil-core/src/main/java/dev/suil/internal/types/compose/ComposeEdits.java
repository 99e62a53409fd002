package dev.suil.internal.types.compose;

import dev.suil.internal.step.StepChange;
import dev.suil.internal.types.compose.ComposeInputs.Found;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Compares the parts of an application with those of the last apply. */
record ComposeEdits(String name, List<ComposePart> parts) {

    Fact<ComposeInputs.Key, Found> fact() {
        List<ComposePart> onHost = parts.stream().filter(ComposePart::isOnHost).toList();
        return new Fact<>(ComposeInputs.INSTANCE, new ComposeInputs.Key(name, onHost));
    }

    List<StepChange> changes(Facts facts) {
        return changed(facts).stream()
                .map(subject -> subject.split(" ", 2))
                .map(word -> (word[1].equals(ComposePart.ALL) ? "" : word[1] + " ")
                        + (word[0].equals("build") ? "build" : "files"))
                .distinct()
                .<StepChange>map(what -> StepChange.of(what, "outdated", "current"))
                .toList();
    }

    /** The {@link ComposePart#subject subjects} whose files have changed, or are changed by an earlier resource. */
    private Set<String> changed(Facts facts) {
        Found found = found(facts);
        Set<String> changed = new TreeSet<>(found.changed());
        Map<String, String> planned = files(facts);
        parts.stream()
                .filter(part -> part.mark().equals("file") && planned.containsKey(part.value()))
                .filter(part -> !planned.getOrDefault(part.value(), "")
                        .equals(found.files().get(part.value())))
                .forEach(part -> changed.add(part.subject()));
        return changed;
    }

    /** Whether the image of {@code service} is built from something else than last time. */
    boolean rebuilds(String service, Facts facts, boolean newFile) {
        String before = found(facts).builds().get(service);
        return changed(facts).contains("build " + service)
                || newFile && before != null && !parts.contains(new ComposePart("build", service, "text", before));
    }

    /** Whether {@code service} must have no container. Only the compose program knows if {@code .env} names its profile. */
    boolean isIdle(String service, Facts facts) {
        boolean mayActivate = parts.stream()
                .anyMatch(part -> part.kind().equals("project") && files(facts).containsKey(part.value()));
        return parts.contains(new ComposePart("service", service, "idle", "count"))
                || !mayActivate && parts.contains(new ComposePart("service", service, "idle", "profile"));
    }

    /** The fact once the containers are up to date. */
    Found after(Facts facts) {
        return new Found(Set.of(), files(facts), Map.of());
    }

    /** The digests of the files as earlier resources leave them. Their facts are there if they manage the file. */
    private Map<String, String> files(Facts facts) {
        Map<String, String> files = new HashMap<>(found(facts).files());
        for (ComposePart part : parts) {
            Fact<FileKey, FileState> file = new Fact<>(FilesSource.INSTANCE, FileKey.content(part.value(), null));
            String digest = part.mark().equals("file") && facts.has(fact()) && facts.has(file)
                    ? facts.get(file).sha256()
                    : null;
            if (digest != null) {
                files.put(part.value(), digest);
            }
        }
        return files;
    }

    /** A path that depends on a secret is not read. */
    private Found found(Facts facts) {
        return facts.has(fact()) ? facts.get(fact()) : Found.NOTHING;
    }
}
