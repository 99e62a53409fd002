package dev.suil.internal.module.yaml;

import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.declared.Declarations;
import dev.suil.internal.secret.Masking;
import dev.suil.internal.support.data.NothingFound;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.resource.Fact;
import dev.suil.resource.Facts;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a module computed last. A run declares each node several times, and most nodes of a role have the same input.
 * Nothing is kept if a secret went into it. Thread-safe.
 */
public final class LastResults {

    /** The ways in which the ready modules read a value of one node. */
    private static final Pattern OF_ONE_NODE =
            Pattern.compile("node\\.(name|role|labels)|host\\.[a-z]|ansible_|inventory_hostname|group_names");

    private final ModuleFolder folder;
    private final Slot<Set<Fact<?, ?>>> probes = new Slot<>();
    private final Slot<Declarations> declared = new Slot<>();
    private volatile @Nullable Mapping valid;
    private volatile @Nullable Boolean readsNode;

    private record Entry<T>(Mapping configuration, NodeContext node, Map<String, @Nullable Object> facts, T result) {}

    private final class Slot<T> {

        private volatile @Nullable Entry<T> last;

        @Nullable
        T find(Mapping configuration, NodeContext node, Map<String, @Nullable Object> facts) {
            Entry<T> known = last;
            return known != null
                            && known.facts().equals(facts)
                            && same(known.configuration(), configuration)
                            && same(known.node(), node)
                    ? known.result()
                    : null;
        }

        void keep(Mapping configuration, NodeContext node, Map<String, @Nullable Object> facts, T result) {
            last = new Entry<>(configuration, node.with(Facts.none()), facts, result);
        }
    }

    private static final class Watched implements Function<Secret, String>, Masking {
        private final Function<Secret, String> reveal;
        private boolean used;

        Watched(Function<Secret, String> reveal) {
            this.reveal = reveal;
        }

        @Override
        public String apply(Secret secret) {
            used = true;
            return reveal.apply(secret);
        }

        @Override
        public void mask(String text) {
            if (reveal instanceof Masking masking) {
                masking.mask(text);
            }
        }
    }

    LastResults(ModuleFolder folder) {
        this.folder = folder;
    }

    boolean isValid(Mapping configuration, Configuration rules) {
        Mapping known = valid;
        if (known != null && same(known, configuration)) {
            return true;
        } else if (!rules.problems(configuration).isEmpty()) {
            return false;
        }
        valid = configuration;
        return true;
    }

    Set<Fact<?, ?>> probes(Mapping configuration, NodeContext node, Supplier<Set<Fact<?, ?>>> find) {
        Set<Fact<?, ?>> result = probes.find(configuration, node, Map.of());
        if (result == null) {
            result = Collections.unmodifiableSet(find.get());
            probes.keep(configuration, node, Map.of(), result);
        }
        return result;
    }

    /** @param declare declares the module with this input, given how to convert secrets to strings */
    Declarations declarations(
            Mapping configuration,
            NodeContext node,
            Map<String, @Nullable Object> facts,
            Function<Secret, String> reveal,
            Function<Function<Secret, String>, Declarations> declare) {
        Declarations known = declared.find(configuration, node, facts);
        if (known != null) {
            return known;
        }
        Watched watched = new Watched(reveal);
        Declarations result = declare.apply(watched);
        if (!watched.used) {
            declared.keep(configuration, node, facts, result);
        }
        return result;
    }

    /** Whether the module cannot tell the two apart. */
    private boolean same(NodeContext one, NodeContext other) {
        if (!one.os().asMap().equals(other.os().asMap())) {
            return false;
        }
        boolean equal = one.name().equals(other.name())
                && one.role().equals(other.role())
                && one.labels().equals(other.labels())
                && one.host().equals(other.host());
        return equal || (HostFacts.init(one).equals(HostFacts.init(other)) && !readsNode());
    }

    private boolean readsNode() {
        Boolean known = readsNode;
        if (known == null) {
            known = !folder.ready() || mentionsNode();
            readsNode = known;
        }
        return known;
    }

    private boolean mentionsNode() {
        try {
            for (String path : folder.code()) {
                if (path.equals(ModuleFolder.YAML) || path.startsWith("templates/")) {
                    String text = new String(folder.read("", path).orElse(new byte[0]), StandardCharsets.UTF_8);
                    if (OF_ONE_NODE.matcher(text).find()) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            return true; // declaring reports it
        }
    }

    /** Equal, and written at the same places: resources point to them. */
    @SuppressWarnings("ReferenceEquality") // nodes share most values
    public static boolean same(Value one, Value other) {
        if (one == other) {
            return true;
        } else if (one instanceof Mapping a && other instanceof Mapping b) {
            return a.entries().keys().equals(b.entries().keys())
                    && IntStream.range(0, a.entries().size())
                            .allMatch(i -> a.entries()
                                            .keyOrigin(i)
                                            .equals(b.entries().keyOrigin(i))
                                    && same(a.entries().value(i), b.entries().value(i)));
        } else if (one instanceof Sequence a && other instanceof Sequence b) {
            return a.items().size() == b.items().size()
                    && NothingFound.is(a) == NothingFound.is(b)
                    && IntStream.range(0, a.items().size())
                            .allMatch(i -> same(a.items().get(i), b.items().get(i)));
        }
        return one.equals(other) && one.origin().equals(other.origin());
    }
}
