package dev.suil.internal.moduletest;

import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Scalar;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.support.data.ArrayEntries;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.data.Truth;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.types.facts.HostFacts;
import dev.suil.internal.workspace.OsRelease;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import dev.suil.resource.NodeContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One case in a test file.
 *
 * @param config the configuration on top of the module's own data; may be empty
 * @param node what the module can read about the node
 * @param facts host facts, by the names that the module gives them; the others are derived from the state
 * @param force whether to plan operations even if the state is already correct
 * @param state the node's state; empty if nothing exists on it
 * @param want the expected result; null if it is in a golden file
 */
record TestCase(
        String name,
        Origin place,
        Entries<? extends Written> config,
        NodeContext node,
        Mapping facts,
        boolean force,
        Mapping state,
        @Nullable Want want) {

    private static final List<String> KEYS =
            List.of("config", "os", "node", "role", "host", "facts", "force", "state", "want");

    /**
     * The expected result. Parts that are missing are not checked.
     *
     * @param nothing whether no change at all is expected
     */
    record Want(
            boolean nothing,
            Optional<List<String>> changes,
            Optional<List<String>> operations,
            Optional<List<String>> handlers,
            Optional<List<String>> problems) {

        private static final List<String> KEYS = List.of("changes", "operations", "handlers", "problems");

        static @Nullable Want read(@Nullable Written written, KeyPath path, Problems found) {
            if (written == null || (written instanceof Scalar scalar && scalar.isNull())) {
                return null;
            } else if (written instanceof Scalar scalar && scalar.text().equals("nothing")) {
                return new Want(true, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
            }
            if (!(written instanceof Mapping mapping)) {
                found.add(bad(written.origin(), path, Messages.text("TestCase.invalidWant")));
                return null;
            }
            unknown(mapping.entries(), KEYS, path, found);
            return new Want(
                    false,
                    list(mapping, "changes"),
                    list(mapping, "operations"),
                    list(mapping, "handlers"),
                    list(mapping, "problems"));
        }

        private static Optional<List<String>> list(Mapping mapping, String key) {
            Value value = mapping.entries().get(key);
            if (value instanceof Sequence sequence) {
                return Optional.of(sequence.items().stream().map(TestCase::text).toList());
            }
            return value == null
                    ? Optional.empty()
                    : Optional.of(value instanceof Scalar scalar && scalar.isNull() ? List.of() : List.of(text(value)));
        }
    }

    static TestCase read(String name, Origin place, Written written, Problems found) {
        KeyPath path = KeyPath.of(name);
        Entries<? extends Written> entries = Contents.entries(written);
        if (entries == null) {
            found.add(bad(place, path, Messages.text("TestCase.expectedMapping")));
            entries = Entries.empty();
        }
        unknown(entries, KEYS, path, found);
        Written config = entries.get("config");
        Entries<? extends Written> configured = Contents.entries(config);
        Written state = entries.get("state");
        OsFacts os = os(entries.get("os"), path, found);
        return new TestCase(
                name,
                place,
                configured == null ? Entries.empty() : configured,
                new NodeContext(
                        text(entries, "node", "node.example.com"),
                        text(entries, "role", "test"),
                        os,
                        host(os, entries.get("host"))),
                entries.get("facts") instanceof Mapping facts ? facts : new Mapping(Entries.empty(), place),
                entries.get("force") instanceof Value force && Truth.of(force),
                state(state, path, found),
                Want.read(entries.get("want"), path.child("want"), found));
    }

    private static Mapping state(@Nullable Written state, KeyPath path, Problems found) {
        if (state instanceof Mapping mapping) {
            return mapping;
        }
        ArrayEntries.Builder<Value> entries = new ArrayEntries.Builder<>();
        if (state instanceof Scalar scalar && !scalar.isNull()) {
            entries.add("from", scalar.origin(), scalar);
        } else if (state != null && !(state instanceof Scalar)) {
            found.add(bad(state.origin(), path.child("state"), Messages.text("TestCase.invalidState")));
        }
        return new Mapping(entries.build(), Origin.file(""));
    }

    private static OsFacts os(@Nullable Written os, KeyPath path, Problems found) {
        String text = os instanceof Scalar scalar ? scalar.text() : os == null ? "debian/12" : "";
        int slash = text.indexOf('/');
        if (slash <= 0 || slash == text.length() - 1) {
            found.add(bad(
                    os == null ? Origin.file("") : os.origin(), path.child("os"), Messages.text("TestCase.invalidOs")));
            return new OsFacts("debian", "12", "debian", "bookworm", "x86_64");
        }
        String name = text.substring(0, slash);
        return new OsFacts(OsRelease.family(name).orElse(name), text.substring(slash + 1), name, null, "x86_64");
    }

    private static Map<String, Object> host(OsFacts os, @Nullable Written host) {
        Map<String, Object> facts = new LinkedHashMap<>(HostFacts.orStandIn("node", os, Map.of()));
        if (host instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                Value value = mapping.entries().value(i);
                facts.put(
                        mapping.entries().key(i),
                        value instanceof Sequence sequence
                                ? sequence.items().stream().map(TestCase::text).toList()
                                : text(value));
            }
        }
        return facts;
    }

    private static String text(Entries<? extends Written> entries, String key, String otherwise) {
        return entries.get(key) instanceof Scalar scalar && !scalar.isNull() ? scalar.text() : otherwise;
    }

    static String text(Value value) {
        return value instanceof Scalar scalar ? scalar.text() : value.toString();
    }

    static Problem bad(Origin place, KeyPath path, String message) {
        return Problem.of(ProblemCode.MODULE_TEST, place, message).withPath(path);
    }

    static void unknown(Entries<? extends Written> entries, List<String> known, KeyPath path, Problems found) {
        Set<String> names = Set.copyOf(known);
        for (int i = 0; i < entries.size(); i++) {
            if (!names.contains(entries.key(i))) {
                found.add(bad(
                                entries.keyOrigin(i),
                                path.child(entries.key(i)),
                                Messages.text("ModulesFile.unknownKey", entries.key(i)))
                        .withHint(Suggest.hint(entries.key(i), known)));
            }
        }
    }
}
