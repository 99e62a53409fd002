package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.workspace.EarlierFiles;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A module that can warn about its own code. */
public interface ModuleWarnings {

    /** A module that lacks this ability gives the default answers. */
    static ModuleWarnings of(LoadedModule module) {
        return module instanceof ModuleWarnings own ? own : new ModuleWarnings() {};
    }

    /** Warnings about the module's templates. Each call reads all of them. */
    default List<Problem> warnings() {
        return List.of();
    }

    /** Warnings about the module with one node's configuration, such as a {@code var} that hides data. */
    default List<Problem> warnings(Mapping configuration) {
        return List.of();
    }

    /** Like {@link #warnings(Mapping)}, and also those that only rendering finds. The host of {@code node} is not used. */
    default List<Problem> warnings(Mapping configuration, NodeContext node) {
        return warnings(configuration);
    }

    /** The conditions that are true although the data of one node says no. */
    default List<Mistake> mistakes(Mapping configuration) {
        return List.of();
    }

    /**
     * The mistakes in its code: a key that is meant as a template, and a misspelt name before {@code is defined}.
     *
     * @param ofNodes the keys that the nodes have in its configuration
     * @param inData whether a layer has a key, even one that no node gets now
     */
    default List<Mistake> mistakes(Supplier<Set<String>> ofNodes, Predicate<String> inData) {
        return List.of();
    }

    /** A mistake in the module's code, with its place, that can make it declare less than intended. */
    default Optional<String> likelyMistake(EarlierFiles earlier) {
        return Optional.empty();
    }

    /** A task that an import did not translate: the name and the message of its {@code assert}. */
    record Gap(String name, String reason, Origin place) {}

    default List<Gap> gaps() {
        return List.of();
    }
}
