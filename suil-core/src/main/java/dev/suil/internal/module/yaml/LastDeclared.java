package dev.suil.internal.module.yaml;

import dev.suil.OsFacts;
import dev.suil.data.Mapping;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.plan.Declarations;
import dev.suil.internal.types.base.HostFacts;
import dev.suil.resource.NodeContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a ready module declared last. A run declares each node several times, and most nodes of a role have the same
 * input. Nothing is kept if a secret went into it. Thread-safe.
 */
final class LastDeclared {

    /** The ways in which the ready modules read a value of one node. */
    private static final Pattern OF_ONE_NODE =
            Pattern.compile("node\\.(name|role|labels)|host\\.[a-z]|templates: jinja");

    private final boolean usable;
    private volatile @Nullable Entry last;

    private record Entry(
            Mapping configuration, OsFacts os, String init, Map<String, @Nullable Object> facts, Declarations result) {}

    LastDeclared(ModuleFolder folder) {
        this.usable = folder.ready() && !readsNode(folder);
    }

    private static boolean readsNode(ModuleFolder folder) {
        try {
            for (String path : folder.code()) {
                if (path.equals(folder.stored(ModuleFolder.YAML)) || path.startsWith("templates/")) {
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

    /** @param declare declares the module with this input, given how to convert secrets to strings */
    Declarations get(
            Mapping configuration,
            NodeContext node,
            Map<String, @Nullable Object> facts,
            Function<Secret, String> reveal,
            Function<Function<Secret, String>, Declarations> declare) {
        if (!usable) {
            return declare.apply(reveal);
        }
        String init = HostFacts.init(node);
        Entry known = last;
        if (known != null
                && known.os().asMap().equals(node.os().asMap())
                && known.init().equals(init)
                && known.facts().equals(facts)
                && same(known.configuration(), configuration)) {
            return known.result();
        }
        AtomicBoolean secrets = new AtomicBoolean();
        Declarations result = declare.apply(secret -> {
            secrets.set(true);
            return reveal.apply(secret);
        });
        if (!secrets.get()) {
            last = new Entry(configuration, node.os(), init, facts, result);
        }
        return result;
    }

    /** Equal, and written at the same places: resources point to them. */
    @SuppressWarnings("ReferenceEquality") // nodes share most values
    private static boolean same(Value one, Value other) {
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
                    && IntStream.range(0, a.items().size())
                            .allMatch(i -> same(a.items().get(i), b.items().get(i)));
        }
        return one.equals(other) && one.origin().equals(other.origin());
    }
}
