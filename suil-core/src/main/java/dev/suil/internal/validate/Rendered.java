package dev.suil.internal.validate;

import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.SuilException;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleFacts;
import dev.suil.internal.module.OfflineHost;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.problem.Problem;
import dev.suil.resource.NodeContext;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a module declares for a node without its host.
 *
 * @param declarations null if it has problems, or is written in Java and needs an unknown value
 * @param host what was read and declared
 */
public record Rendered(@Nullable Declarations declarations, OfflineHost host, List<Problem> problems) {

    public static final Rendered NOTHING = new Rendered(
            new Declarations(List.of(), Map.of()),
            new OfflineHost(Map.of(), new RecordedReads(Map.of(), false)),
            List.of());

    /** The node without anything of its host. */
    public static NodeContext context(Node node, OsFacts os) {
        return new NodeContext(node.name(), node.role(), os, Map.of()).labelled(node.labels());
    }

    /** @param reveal null if the plain text of a secret is unknown */
    public static Rendered of(
            LoadedModule module,
            Mapping configuration,
            NodeContext node,
            SavedFacts saved,
            @Nullable Function<Secret, String> reveal) {
        OfflineHost host = new OfflineHost(saved.host(), new RecordedReads(saved.of(module), reveal == null));
        boolean java = module.usedTypes().isEmpty();
        try {
            if (java && UnknownFact.isIn(configuration)) {
                host.reads().configured(configuration);
                host.reads().add("");
            } else if (module.probes(
                            configuration,
                            ModuleFacts.of(module).hasFacts() ? OfflineHost.unknown(node) : host.under(node))
                    .isEmpty()) {
                Declarations declared = module.declare(
                        configuration, reveal == null ? Secret::digest : reveal, host.under(node), false);
                return new Rendered(java && host.wasStopped() ? null : declared, host, List.of());
            }
            host.reads().add("facts/");
        } catch (SuilException e) {
            if (!java || !host.wasStopped()) {
                return new Rendered(null, host, e.problems());
            }
        }
        host.reads().add("node/");
        host.reads().giveUp();
        return new Rendered(null, host, module.check(configuration));
    }

    /** Returns a copy with other resources. {@code change} gives null to leave one out. */
    public Rendered replacing(Function<DeclaredResource, @Nullable DeclaredResource> change) {
        if (declarations == null) {
            return this;
        }
        // A trace knows its resources by their identity.
        IdentityHashMap<DeclaredResource, DeclaredResource> changed = new IdentityHashMap<>();
        UnaryOperator<List<DeclaredResource>> each = all -> all.stream()
                .flatMap(one -> Stream.ofNullable(changed.computeIfAbsent(one, change)))
                .toList();
        return new Rendered(declarations.outline(each.apply(declarations.resources())), host.replacing(each), problems);
    }

    public RecordedReads reads() {
        return host.reads();
    }

    /** Whether anything of the variable {@code name} was read. */
    public boolean reads(String name) {
        return reads().all().stream().anyMatch(read -> read.startsWith(name + "/"));
    }

    /** Why a host can get other resources or values; null if it cannot. */
    public @Nullable String unknown() {
        return reads().metUnknown() ? host.reason(reads().all()) : null;
    }

    /** The resources that each host gets. Some of their fields can be unknown. */
    public List<DeclaredResource> certain() {
        return without(trace -> !trace.isCertain());
    }

    /** The resources that a host may get. */
    public List<DeclaredResource> possible() {
        return without(trace -> false);
    }

    /** Those of {@link #certain} that can be checked against each other: at most their content is unknown. */
    public List<DeclaredResource> built() {
        return declarations == null ? List.of() : host.built(declarations.resources());
    }

    private List<DeclaredResource> without(Predicate<OfflineHost.Trace> leftOut) {
        return declarations == null ? List.of() : host.without(leftOut, declarations.resources());
    }
}
