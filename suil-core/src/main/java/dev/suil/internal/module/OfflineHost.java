package dev.suil.internal.module;

import dev.suil.internal.step.DeclaredResource;
import dev.suil.internal.support.data.UnreadHost;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.template.eval.RecordedReads;
import dev.suil.internal.template.value.Unknown;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.resource.NodeContext;
import dev.suil.resource.ResourceId;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The {@link NodeContext#host} of one declaration without a host. It has the saved facts, and records what is read and
 * declared. Templates get an {@link Unknown} for a fact that is not saved; code in Java is stopped.
 */
public final class OfflineHost extends AbstractMap<String, Object> implements UnreadHost {
    private static final Set<String> FACTS = HostFacts.described().keySet();

    /** What the built-in types read. They fall back to the usual init system of the OS. */
    private static final String INIT = "host/init/" + RecordedReads.EXISTS;

    private final Map<String, Object> values;
    private final RecordedReads reads;
    private final List<Trace> traces = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();
    private boolean inCode;
    private boolean stopped;

    /**
     * How an item or a handler was declared.
     *
     * @param handler the name of a handler; null for an item
     * @param guard the unknown conditions and loops around it; empty for none
     * @param fields as rendered, with their {@link Unknown} parts
     * @param named whether its name is known
     */
    public record Trace(
            List<DeclaredResource> resources,
            @Nullable String handler,
            Set<String> reads,
            String guard,
            Map<String, CharSequence> fields,
            boolean named) {
        /** Whether each host gets it under this name. */
        public boolean isCertain() {
            return named && guard.isEmpty();
        }
    }

    /**
     * A {@code directory} with a {@code source}.
     *
     * @param source relative to the module
     * @param resources the directory, and then the others of its item
     */
    public record Copy(String source, List<ResourceId> resources) {}

    /** Thrown if code in Java asks for an unknown value. */
    public static final class UnknownValueException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    public OfflineHost(Map<String, Object> saved, RecordedReads reads) {
        this.values = new LinkedHashMap<>(saved);
        this.reads = reads;
        if (!saved.containsKey("ipv4")) { // a run always saves this one, and leaves out what the host lacks
            FACTS.forEach(name -> values.putIfAbsent(name, Unknown.of("host." + name)));
        }
    }

    /** Null for a node that has a real host. */
    public static @Nullable OfflineHost of(NodeContext node) {
        return node.host() instanceof OfflineHost host ? host : null;
    }

    /** Returns {@code node} on a host of which nothing is known. */
    public static NodeContext unknown(NodeContext node) {
        return new OfflineHost(Map.of(), new RecordedReads(Map.of(), false)).under(node);
    }

    public NodeContext under(NodeContext node) {
        return new NodeContext(node.name(), node.role(), node.os(), this).labelled(node.labels());
    }

    public RecordedReads reads() {
        return reads;
    }

    public List<Trace> traces() {
        return traces;
    }

    /** Returns a copy whose traces have other resources. */
    public OfflineHost replacing(UnaryOperator<List<DeclaredResource>> change) {
        OfflineHost copy = new OfflineHost(values, reads);
        copy.stopped = stopped;
        copy.copies.addAll(copies);
        traces.forEach(trace -> copy.traces.add(new Trace(
                change.apply(trace.resources()),
                trace.handler(),
                trace.reads(),
                trace.guard(),
                trace.fields(),
                trace.named())));
        return copy;
    }

    public List<Copy> copies() {
        return copies;
    }

    /** Those of {@code declared} that each host gets, and of which at most the content is unknown. */
    public List<DeclaredResource> built(List<DeclaredResource> declared) {
        return without(
                trace -> !trace.isCertain()
                        || trace.resources().stream().anyMatch(one -> one.resource() instanceof UnknownResource)
                        || trace.fields().entrySet().stream()
                                .anyMatch(field ->
                                        !field.getKey().equals("content") && field.getValue() instanceof Unknown),
                declared);
    }

    /** {@code declared} without the resources of some traces. */
    public List<DeclaredResource> without(Predicate<Trace> leftOut, List<DeclaredResource> declared) {
        Set<DeclaredResource> gone = Collections.newSetFromMap(new IdentityHashMap<>());
        traces.stream().filter(leftOut).forEach(trace -> gone.addAll(trace.resources()));
        return gone.isEmpty()
                ? declared
                : declared.stream().filter(one -> !gone.contains(one)).toList();
    }

    Map<String, Object> withUnknowns() {
        return values;
    }

    /** Runs a user's code in Java, which gets the whole node. */
    public <T> T inCode(Supplier<T> code) {
        reads.add("node/");
        inCode = true;
        try {
            return code.get();
        } finally {
            inCode = false;
        }
    }

    /** Whether code has asked for an unknown value. It may have caught the exception. */
    public boolean wasStopped() {
        return stopped;
    }

    /** @throws UnknownValueException if {@code value} is unknown */
    public void requireKnown(@Nullable Object value) {
        if (value instanceof Unknown) {
            stopped = true;
            reads.giveUp();
            throw new UnknownValueException();
        }
    }

    @Override
    public void readsOs() {
        if (inCode) {
            reads.add("os/");
        }
    }

    @Override
    public @Nullable Object savedInit() {
        reads.add(INIT);
        return values.get("init") instanceof Unknown ? null : values.get("init");
    }

    @Override
    public @Nullable Object get(@Nullable Object name) {
        reads.add("host/" + name + "/");
        requireKnown(values.get(name));
        return values.get(name);
    }

    @Override
    public boolean containsKey(@Nullable Object name) {
        return get(name) != null;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
        reads.add("host/");
        values.values().forEach(this::requireKnown);
        return Collections.unmodifiableMap(values).entrySet();
    }

    /** Why something with these reads is unknown. */
    public String reason(Set<String> paths) {
        if (reads.readsUnknownData(paths)) {
            return Messages.text("Rendered.lookupUnknown");
        } else if (paths.stream().anyMatch(read -> read.startsWith("facts/")) && !reads.isAnswered()) {
            return Messages.text("Rendered.factsUnknown");
        } else if (reads.readsNull(paths)) {
            return Messages.text("Rendered.factIsNull");
        }
        return values.values().stream().anyMatch(Unknown.class::isInstance)
                        && paths.stream().anyMatch(read -> read.startsWith("host/") && !read.equals(INIT))
                ? Messages.text("Rendered.hostUnknown")
                : Messages.text("Rendered.secretUnknown");
    }
}
