package dev.suil.internal.plan;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.step.Work;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.PlanException;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.contract.Confidential;
import dev.suil.internal.types.contract.FilePrivacy;
import dev.suil.internal.types.contract.PathAttributes;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.service.UnitFiles;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the secrets in files that every user of a host can read. suil cannot close such a file by itself, because its
 * service may run as another user. So an item must state the mode.
 */
public final class OpenSecrets {

    private final List<Desired> desired;
    private final Lazy<List<PathAttributes>> modes;

    public OpenSecrets(List<Desired> desired) {
        this.desired = desired;
        this.modes = new Lazy<>(() -> Desired.resources(desired)
                .flatMap(resource -> PathAttributes.of(resource).stream())
                .filter(set -> set.attributes().mode() != null)
                .toList());
    }

    /** The folders above the files that {@code items} may write a secret to. With the files, also those behind links. */
    public static Set<Fact<?, ?>> folders(Stream<Desired.Item> items, Facts files) {
        return items.filter(Desired.Item::hasSecret)
                .flatMap(OpenSecrets::files)
                .map(file ->
                        files.has(file) && files.get(file) instanceof FileState state ? real(file, state) : path(file))
                .filter(path -> path.startsWith("/"))
                .flatMap(FilePrivacy::foldersAbove)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The secret of an archive is in its address, of which its stamp has only a digest. No mode hides one in a unit. */
    private static Stream<Fact<?, ?>> files(Desired.Item item) {
        return item.declared().resource().reads().stream()
                .filter(fact -> !item.id().type().equals("archive"))
                .filter(fact ->
                        fact.key() instanceof FileKey key && key.digest() && !UnitFiles.isShownToAll(key.path()));
    }

    private static String path(Fact<?, ?> file) {
        return ((FileKey) file.key()).path();
    }

    private static String real(Fact<?, ?> file, FileState state) {
        return state.target() != null && state.isFile() ? state.target() : state.realOr(path(file));
    }

    /**
     * Refuses a step that writes a secret into such a file. A secret that is there already refuses nothing.
     *
     * @param visible the work of the public rendering
     */
    void refuse(Desired.Item item, Work work, Work visible, Facts facts) {
        for (Fact<?, ?> file : files(item).toList()) {
            if (facts.has(file)
                    && facts.get(file) instanceof FileState before
                    && before.isFile()
                    && work.predicted().get(file) instanceof FileState after
                    && isReadable(file, after, facts)
                    // A mode that hides the file, and has not done so yet, comes too late.
                    && stated(file, after)
                            .allMatch(set -> !set.deep() && set.attributes().hidesFile())) {
                Set<String> added = lines(after);
                added.removeAll(lines(before));
                added.removeAll(lines(visible.predicted().get(file) instanceof FileState open ? open : before));
                if (!added.isEmpty()) {
                    String advice = stated(file, after).findAny().isPresent()
                            ? Messages.text("OpenSecret.moveItem")
                            : advice(item, file);
                    throw new PlanException(Messages.text("OpenSecret.refused", path(file), after.modeText(), advice));
                }
            }
        }
    }

    /**
     * Names the files that still have a secret, and are open, after these changes.
     *
     * @param facts those before the changes
     */
    public List<String> remaining(List<DueChange> changes, Facts facts) {
        Lazy<Facts> after = new Lazy<>(() -> {
            Facts then = facts;
            for (DueChange change : changes) {
                then = then.with(change.work().predicted());
            }
            return then;
        });
        List<String> found = new ArrayList<>();
        desired.stream()
                .filter(Desired::touched)
                .flatMap(module -> module.resources().stream())
                .filter(Desired.Item::hasSecret)
                .forEach(item -> files(item).forEach(file -> {
                    if (facts.has(file)
                            && facts.get(file) instanceof FileState now
                            && isOpen(file, now, facts)
                            && after.get().get(file) instanceof FileState then
                            && isOpen(file, then, after.get())
                            && hasSecret(item, file, after.get())) {
                        found.add(Messages.text("OpenSecret.stays", path(file), then.modeText(), advice(item, file)));
                    }
                }));
        return found.stream().distinct().toList();
    }

    /** It has one if it is right with the secrets, and would be wrong with their digests. */
    private static boolean hasSecret(Desired.Item item, Fact<?, ?> file, Facts facts) {
        try {
            Map<Fact<?, ?>, Object> visible = BuiltInResource.workOf(
                            Confidential.of(item.declared().resource()), facts, false)
                    .predicted();
            return visible.get(file) instanceof FileState other
                    && !lines(other).equals(lines((FileState) facts.get(file)))
                    && !BuiltInResource.workOf(item.confidential(), facts, false)
                            .predicted()
                            .containsKey(file);
        } catch (PlanException | FactException e) {
            return false;
        }
    }

    private boolean isOpen(Fact<?, ?> file, FileState state, Facts facts) {
        return isReadable(file, state, facts) && stated(file, state).findAny().isEmpty();
    }

    /** A folder that was not read is no evidence. */
    private static boolean isReadable(Fact<?, ?> file, FileState state, Facts facts) {
        String real = real(file, state);
        return state.isFile()
                && !FilePrivacy.isPrivate(real, state.mode(), facts)
                && FilePrivacy.foldersAbove(real)
                        .allMatch(
                                folder -> facts.has(folder) && facts.get(folder).isDirectory());
    }

    /** The modes that items give the file. */
    private Stream<PathAttributes> stated(Fact<?, ?> file, FileState state) {
        return modes.get().stream()
                .filter(set -> Stream.of(path(file), real(file, state))
                        .anyMatch(path -> path.equals(set.path()) || set.deep() && path.startsWith(set.path() + "/")));
    }

    private static String advice(Desired.Item item, Fact<?, ?> file) {
        return item.id().type().equals("file")
                ? Messages.text("OpenSecret.stateMode")
                : Messages.text("OpenSecret.addItem", path(file));
    }

    /** Its digest stands for the lines of a file whose content was not read. */
    public static Set<String> lines(FileState file) {
        return file.bytes()
                .map(bytes -> new String(bytes.toArray(), StandardCharsets.ISO_8859_1)
                        .lines()
                        .collect(Collectors.toCollection(HashSet::new)))
                .orElseGet(() -> new HashSet<>(
                        Optional.ofNullable(file.sha256()).stream().toList()));
    }
}
