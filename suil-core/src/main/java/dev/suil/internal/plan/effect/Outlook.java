package dev.suil.internal.plan.effect;

import dev.suil.internal.module.declared.Desired;
import dev.suil.internal.plan.DueChange;
import dev.suil.internal.prune.Removing;
import dev.suil.internal.types.command.CommandResource;
import dev.suil.internal.types.contract.BuiltInResource;
import dev.suil.internal.types.file.DirectoryResource;
import dev.suil.internal.types.paths.FileKey;
import dev.suil.internal.types.paths.FileState;
import dev.suil.internal.types.paths.FilesSource;
import dev.suil.internal.types.paths.Trees;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.Resource;
import dev.suil.resource.ResourceId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A host before and after its plan. What the plan cannot predict counts as it is now. */
public final class Outlook<E extends Exception> {

    /** Asks the host. */
    public interface Reader<E extends Exception> {

        /** @throws dev.suil.internal.support.problem.FactException if one of the facts cannot be read */
        Facts read(Set<Fact<?, ?>> asked) throws E;
    }

    private final List<Desired> desired;
    private final List<DueChange> changes;
    private final Set<ResourceId> changing = new HashSet<>();
    private final Reader<E> reader;
    private Facts now;

    /** @param reader asked only about the items that look wrong */
    public Outlook(List<Desired> desired, List<DueChange> changes, Facts facts, Reader<E> reader) {
        this.desired = desired;
        this.changes = changes;
        this.reader = reader;
        this.now = facts;
        changes.forEach(change -> changing.add(change.item().id()));
    }

    List<Desired> modules() {
        return desired;
    }

    /** The items of all modules, without the removals of leftovers. */
    Stream<Desired.Item> declared() {
        return items(desired.stream());
    }

    /** Those of the {@link #declared} items that the run includes. */
    List<Desired.Item> planned() {
        return items(desired.stream().filter(Desired::touched)).toList();
    }

    static Stream<Desired.Item> items(Stream<Desired> modules) {
        return modules.flatMap(module -> module.resources().stream()).filter(item -> !Removing.is(item));
    }

    /** The public rendering of an item, without the resources that only adapt it. */
    static Resource shown(Desired.Item item) {
        return BuiltInResource.innermost(item.declared().resource());
    }

    /** Whether an item is a command that has one of these parts among its words. */
    static boolean isCommandWith(Desired.Item item, String... parts) {
        return shown(item) instanceof CommandResource command
                && Stream.of(parts)
                        .anyMatch(String.join(" ", command.run().command().words())::contains);
    }

    List<DueChange> changes() {
        return changes;
    }

    boolean changes(Desired.Item item) {
        return changing.contains(item.id());
    }

    /** A flaw that refuses its item if this apply would change it. What the host already has gets a warning. */
    Flaw flaw(Desired.Item item, String text, @Nullable String name) {
        return new Flaw(item, text, name, changes(item));
    }

    /** The facts before any change. */
    Facts now() {
        return now;
    }

    /** The facts before any change, with {@code asked} among them. */
    Facts now(Collection<? extends Fact<?, ?>> asked) throws E {
        Set<Fact<?, ?>> missing = new LinkedHashSet<>(asked);
        missing.removeIf(fact -> now.has(fact) && FilesSource.answers(now.get(fact), fact));
        if (!missing.isEmpty()) {
            Facts read = reader.read(missing);
            now = now.with(missing.stream().collect(Collectors.toMap(fact -> fact, fact -> (Object) read.get(fact))));
        }
        return now;
    }

    <V> V ask(Fact<?, V> fact) throws E {
        return now(List.of(fact)).get(fact);
    }

    /** The files that a change leaves with a known content, by their paths. */
    static Map<String, FileState> written(DueChange change) {
        Map<String, FileState> files = new HashMap<>();
        change.work().predicted().forEach((fact, value) -> {
            if (value instanceof FileState file
                    && file.isFile()
                    && fact.key() instanceof FileKey key
                    && fact.equals(FilesSource.content(key.path(), null))) {
                files.put(key.path(), file);
            }
        });
        return files;
    }

    /** What the changes leave at {@code path}; empty if none of them is known to touch it. */
    Optional<FileState> afterApply(String path) {
        FileState state = null;
        for (DueChange change : changes) {
            Map<Fact<?, ?>, Object> predicted = change.work().predicted();
            if (predicted.get(FilesSource.content(path, null)) instanceof FileState then
                    && then.type() != FileState.Type.UNKNOWN) {
                state = then;
            } else if (removes(change, path)) {
                state = FileState.ABSENT;
            }
        }
        return Optional.ofNullable(state);
    }

    private boolean removes(DueChange change, String path) {
        if (!(change.resource() instanceof DirectoryResource folder) || !path.startsWith(folder.path() + "/")) {
            return false;
        }
        Fact<Trees.Key, Trees.Entries> all = new Fact<>(Trees.INSTANCE, Trees.Key.all(folder.path()));
        return folder.absent()
                || folder.purge()
                        && change.work().predicted().get(all) instanceof Trees.Entries left
                        && now.get(all).paths().contains(path)
                        && !left.paths().contains(path);
    }
}
