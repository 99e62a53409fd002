package dev.suil.internal.module;

import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A module with templates. */
public interface ModuleTemplates {

    /** A module that lacks this ability gives the default answers. */
    static ModuleTemplates of(LoadedModule module) {
        return module instanceof ModuleTemplates own ? own : new ModuleTemplates() {};
    }

    /**
     * Renders the file {@code template} in {@code templates/}, with digests instead of secrets: once for each resource
     * that uses it, or once on its own if no resource does.
     *
     * @throws dev.suil.SuilException if there is no such template, or it cannot be rendered
     */
    default List<Rendering> render(String template, Mapping configuration, NodeContext node) {
        return List.of();
    }

    /** This module with the meanings that its values had in format 2; empty if it had another language then. */
    default Optional<LoadedModule> inFormatTwo() {
        return Optional.empty();
    }

    /**
     * Whether a template or an expression can decide a resource, and the module does not say {@code templates: jinja}.
     * In format 2, such a module had another language.
     *
     * @param place where the resource is declared; null for any resource of the module
     */
    default boolean rendersWithoutJinja(@Nullable Origin place) {
        return false;
    }

    /**
     * A template that was rendered for a node.
     *
     * @param use the resource that uses it, such as {@code file /etc/motd}; empty if no resource does
     */
    record Rendering(String use, String text, List<Problem> warnings) {}
}
