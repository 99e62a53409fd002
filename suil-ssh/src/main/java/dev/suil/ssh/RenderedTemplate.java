package dev.suil.ssh;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.suil.Node;
import dev.suil.OpenWorkspace;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.ModuleTemplates;
import dev.suil.internal.module.load.ModuleLoader;
import dev.suil.internal.open.WorkspaceFacade;
import dev.suil.internal.resolve.ResolvedNode;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.workspace.NodeModule;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import dev.suil.ssh.internal.records.FactsFolder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A module's template, rendered for a node. Secrets appear as their digests. */
public final class RenderedTemplate {

    private final String use;
    private final String text;
    private final List<Problem> warnings;

    private RenderedTemplate(String use, String text, List<Problem> warnings) {
        this.warnings = warnings;
        this.use = use;
        this.text = text;
    }

    /** The resource that uses it, such as {@code file /etc/motd}; empty if no resource does. */
    public Optional<String> use() {
        return Optional.of(use).filter(name -> !name.isEmpty());
    }

    public String text() {
        return text;
    }

    /** The tags that have joined two lines of the text. */
    public List<Problem> warnings() {
        return warnings;
    }

    @JsonValue
    Map<String, String> json() {
        return Map.of("use", use, "text", text);
    }

    @Override
    public String toString() {
        return text;
    }

    /**
     * Renders a template with the cached facts, without connecting: once for each resource that uses it, or once on its
     * own if no resource does.
     *
     * @param resolved a node that {@code workspace} resolved
     * @param template a file in the module's {@code templates/}
     * @throws SuilException if the node's OS is unknown, it lacks the module, or the template is missing or invalid
     */
    public static List<RenderedTemplate> of(OpenWorkspace workspace, Node resolved, String module, String template) {
        String node = resolved.name();
        String code = NodeModule.of(resolved).stream()
                .filter(one -> one.name().equals(module))
                .findFirst()
                .orElseThrow(() -> Rejections.usage(
                        Messages.text("RenderedTemplate.moduleNotOnNode", node, module),
                        Messages.text("RenderedTemplate.modules", String.join(", ", resolved.moduleNames()))))
                .code();
        @Nullable OsFacts os = resolved.os().orElse(null);
        if (os == null) {
            throw Rejections.usage(
                    Messages.text("RenderedTemplate.osNotKnown", node),
                    Messages.text("RenderedTemplate.factsHint", node));
        }
        LoadedModule loaded = new ModuleLoader(WorkspaceFacade.layered(workspace))
                .load(code)
                .orElseThrow(() -> Rejections.usage(
                        Messages.text("RenderedTemplate.moduleDataOnly", module),
                        Messages.text("RenderedTemplate.noTemplates")));
        String saved = ResolvedNode.of(resolved).factsFolder();
        FactsFolder facts = new FactsFolder(WorkspaceFacade.layered(workspace).withFactsOf(saved));
        NodeContext context = HostFacts.context(resolved, os, facts.host(saved));
        Mapping configuration = resolved.config(module).orElseGet(() -> new Mapping(Entries.empty(), Origin.file("")));
        LoadedModule assuming =
                ModuleFacts.of(loaded).assuming(facts.named(saved).getOrDefault(module, Map.of()));
        return ModuleTemplates.of(assuming).render(template, configuration, context).stream()
                .map(rendering -> new RenderedTemplate(
                        rendering.use(),
                        EnvironmentSecret.named(rendering.text(), EnvironmentSecret.byDigest(configuration)),
                        rendering.warnings()))
                .toList();
    }
}
