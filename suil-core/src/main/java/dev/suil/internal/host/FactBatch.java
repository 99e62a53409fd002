package dev.suil.internal.host;

import dev.suil.SuilException;
import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.BuiltInSource;
import dev.suil.resource.Fact;
import dev.suil.resource.FactSource;
import dev.suil.resource.ResourceType.BadResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All facts from one source that are read together.
 *
 * @param keys the keys without duplicates, in the order in which they were requested
 */
public record FactBatch<K, V>(FactSource<K, V> source, List<K> keys) {

    /** Slow sources that take no lock. Others stay in order, because package managers refuse to run twice at once. */
    private static final Set<String> ASIDE = Set.of("reply", "service.systemd", "package.apt", "file", "synced folder");

    /** The built-in sources whose scripts need no subshell. See {@link Section#shares}. */
    private static final Set<String> SHARING = Set.of(
            "reply",
            "service.systemd",
            "output",
            "command",
            "tree",
            "real paths",
            "account",
            "lock",
            "mount points",
            "sysctl",
            "sysctl-files");

    public FactBatch {
        keys = List.copyOf(keys);
    }

    /** Groups facts by source. */
    public static List<FactBatch<?, ?>> of(Collection<Fact<?, ?>> facts) {
        Map<FactSource<?, ?>, Set<Fact<?, ?>>> bySource = new LinkedHashMap<>();
        for (Fact<?, ?> fact : facts) {
            bySource.computeIfAbsent(fact.source(), source -> new LinkedHashSet<>())
                    .add(fact);
        }
        List<FactBatch<?, ?>> batches = new ArrayList<>();
        bySource.forEach((source, members) -> batches.add(batch(source, members)));
        return inOrder(batches, List.of());
    }

    /** Joins batches for one exec. Those that run at the same time as the others come last, after those that share a shell. */
    public static List<FactBatch<?, ?>> inOrder(List<FactBatch<?, ?>> some, List<FactBatch<?, ?>> more) {
        List<FactBatch<?, ?>> batches = new ArrayList<>(some);
        batches.addAll(more);
        batches.sort(Comparator.comparingInt(batch -> batch.isAside() ? 2 : batch.shares() ? 1 : 0));
        return batches;
    }

    @SuppressWarnings("unchecked") // the key of a fact has the type that its source expects
    private static <K, V> FactBatch<K, V> batch(FactSource<K, V> source, Set<Fact<?, ?>> facts) {
        List<K> keys = new ArrayList<>();
        facts.forEach(fact -> keys.add((K) fact.key()));
        return new FactBatch<>(source, keys);
    }

    /** The script that reads these facts. */
    public Section section() {
        return new Section(
                Messages.text("FactBatch.facts", source.name()),
                asking(() -> source.script(keys)),
                isAside(),
                shares(),
                source instanceof BuiltInSource<K, V> own
                        ? own.allowance(keys)
                        : keys.size() * BuiltInSource.BYTES_FOR_A_KEY);
    }

    private <T> T asking(Supplier<T> code) {
        return source instanceof BuiltInSource
                ? code.get()
                : OwnCode.call(
                        () -> Messages.text(
                                "FactBatch.item", source.name(), keys.get(0), keys.size() > 1 ? ", ..." : ""),
                        null,
                        false,
                        code);
    }

    private boolean shares() {
        return source instanceof BuiltInSource && SHARING.contains(source.name());
    }

    private boolean isAside() {
        return ASIDE.contains(source.name());
    }

    /**
     * Parses the answer.
     *
     * @throws FactException if the script failed, or if its output does not answer every key
     */
    public Map<Fact<?, ?>, Object> parse(Answer answer) {
        if (answer.status() != 0) {
            throw new FactException(
                    Messages.text("FactBatch.scriptFailed", answer.section().name(), answer.status()));
        }
        Map<K, V> values;
        try {
            values = asking(() -> source.parse(answer.output().toArray(), keys));
        } catch (FactException | SuilException e) {
            throw e;
        } catch (BadResource e) {
            throw new FactException(String.valueOf(e.getMessage()));
        } catch (RuntimeException | StackOverflowError e) {
            throw new FactException(Messages.text("FactBatch.invalidAnswer"));
        }
        Map<Fact<?, ?>, Object> facts = new LinkedHashMap<>();
        for (K key : keys) {
            @Nullable V value = values.get(key);
            if (value == null) {
                throw new FactException(Messages.text(
                        "FactBatch.incompleteAnswer", answer.section().name(), key));
            }
            facts.put(new Fact<>(source, key), value);
        }
        return facts;
    }
}
