package dev.suil.internal.template.eval;

import dev.suil.data.Mapping;
import dev.suil.data.Value;
import dev.suil.internal.support.data.UnknownFact;
import dev.suil.internal.template.reads.AnsibleVariables;
import dev.suil.internal.template.syntax.VariableUse;
import dev.suil.internal.template.value.Unknown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records what one declaration reads, for a node whose host is not asked. A read is a path that ends with a slash:
 * {@code host/cpus/} or {@code sites/www/} for a variable, and {@code /templates/page/} for a file. It covers all below
 * it. Written by one thread, and only read after the declaration.
 */
public final class RecordedReads {

    /** Ends the read of an entry that only has to exist. */
    public static final String EXISTS = "#/";

    /** Read by what can reach each file of the module. */
    public static final String ANY_FILE = "/";

    private final boolean secretsUnknown;
    private final Map<String, @Nullable Object> facts;
    private final Set<String> all = new HashSet<>();
    private final Map<String, Set<String>> variables = new HashMap<>();
    private final Map<String, String> questions = new HashMap<>();
    private final Set<String> unknownData = new HashSet<>();
    private Set<String> current = new HashSet<>();
    private @Nullable String item;
    private @Nullable CharSequence template;
    private boolean metUnknown;
    private boolean readFacts;
    private boolean incomplete;

    /**
     * @param facts the module's saved facts
     * @param secretsUnknown whether what is computed from a secret is unknown; if not, it is computed from the digest
     */
    public RecordedReads(Map<String, @Nullable Object> facts, boolean secretsUnknown) {
        this.facts = facts;
        this.secretsUnknown = secretsUnknown;
    }

    public void variable(List<String> keys) {
        String name = keys.get(0);
        String path = String.join("/", keys) + "/";
        add(path);
        current.addAll(variables.getOrDefault(name, Set.of()));
        if (name.equals("outer")) {
            List.copyOf(current).stream()
                    .filter(read -> read.endsWith(EXISTS))
                    .forEach(read -> add(read.substring(0, read.length() - EXISTS.length())));
        }
        if (item != null && name.equals("item")) {
            add(item + path.substring("item/".length()));
        }
    }

    /** @param path a file or a folder, relative to the module */
    public void file(String path) {
        add(ofFile(path));
    }

    /** The read of a file or a folder. */
    public static String ofFile(String path) {
        return "/" + path + "/";
    }

    public void add(String path) {
        current.add(path);
        if (all.add(path)) {
            readFacts |= path.startsWith("facts/") || (path.startsWith("host/") && !path.endsWith(EXISTS));
            metUnknown |= !unknownData.isEmpty() && readsUnknownData(Set.of(path));
        }
    }

    /** Runs {@code step}, whose reads go to {@code own} and not to what is being declared around it. */
    public <T extends @Nullable Object> T into(Set<String> own, Supplier<T> step) {
        Set<String> outer = current;
        current = own;
        try {
            return step.get();
        } finally {
            current = outer;
        }
    }

    /** Computes a variable. Each use of it counts as its reads. */
    public <T> T defining(String name, Supplier<T> step) {
        return into(variables.computeIfAbsent(name, any -> new HashSet<>()), step);
    }

    /** The reads of what is being declared now. */
    public Set<String> current() {
        return current;
    }

    /** Like {@link #into}, in a round of an {@code each} whose {@code item} is at {@code path}; null if it is computed. */
    public <T extends @Nullable Object> T inRound(Set<String> own, @Nullable String path, Supplier<T> step) {
        String outer = item;
        item = path;
        try {
            return into(own, step);
        } finally {
            item = outer;
        }
    }

    /** Where the value at {@code keys} is; null if it is computed. */
    public @Nullable String place(List<String> keys) {
        String path = String.join("/", keys) + "/";
        if (keys.get(0).equals("item")) {
            return item == null ? null : item + path.substring("item/".length());
        }
        return variables.containsKey(keys.get(0))
                        || keys.get(0).equals("outer")
                        || VariableUse.BUILT_IN_NAMES.contains(keys.get(0))
                        || AnsibleVariables.has(keys.get(0))
                ? null
                : path;
    }

    /** Notes where the module's configuration has lookups of facts that are not saved. */
    public void configured(Value configuration) {
        findUnknown(configuration, new ArrayList<>());
    }

    private void findUnknown(Value value, List<String> keys) {
        if (value instanceof Mapping mapping) {
            for (int i = 0; i < mapping.entries().size(); i++) {
                keys.add(mapping.entries().key(i));
                findUnknown(mapping.entries().value(i), keys);
                keys.remove(keys.size() - 1);
            }
        } else if (UnknownFact.isIn(value)) {
            unknownData.add(String.join("/", keys) + "/");
        }
    }

    /** Whether one of {@code paths} reads such a lookup. */
    public boolean readsUnknownData(Set<String> paths) {
        return unknownData.stream()
                .anyMatch(data -> paths.stream().anyMatch(read -> read.startsWith(data) || data.startsWith(read)));
    }

    /** The saved answer to a named fact, or else an unknown. */
    public @Nullable Object fact(String name, Supplier<String> question) {
        boolean before = metUnknown;
        questions.put(name, question.get());
        metUnknown = before
                || incomplete
                || readsUnknownData(all); // an unknown in the question does not make the answer unknown

        return facts.containsKey(name) ? facts.get(name) : Unknown.of("facts." + name);
    }

    /** What each named fact asks the host. */
    public Map<String, String> questions() {
        return questions;
    }

    public Set<String> all() {
        return all;
    }

    boolean areSecretsUnknown() {
        return secretsUnknown;
    }

    /** Whether {@code value} is {@link Unknown}. If so, the declaration has {@link #metUnknown met} one. */
    public boolean isUnknown(@Nullable Object value) {
        boolean unknown = value instanceof Unknown;
        metUnknown |= unknown;
        return unknown;
    }

    /** Whether a list or a mapping can have an unknown in it by now. */
    public boolean mayHoldUnknown() {
        return metUnknown || readFacts || !unknownData.isEmpty();
    }

    public boolean metUnknown() {
        return metUnknown;
    }

    /** Notes that an unknown kept a part of the module from being followed, so that it can read and declare anything. */
    public void giveUp() {
        metUnknown = true;
        incomplete = true;
    }

    public boolean isIncomplete() {
        return incomplete;
    }

    /** Notes the text of a template that a type has asked for, and returns it as it is shown. */
    public String rendered(CharSequence text) {
        template = template == null ? text : Unknown.join("", List.of(template, text));
        isUnknown(text);
        return text.toString();
    }

    /** What was {@link #rendered} since the last call; null for nothing. */
    public @Nullable CharSequence takeRendered() {
        CharSequence text = template;
        template = null;
        return text;
    }

    /** Whether the module has named facts, and all of them are saved. */
    public boolean isAnswered() {
        return !questions.isEmpty() && facts.keySet().containsAll(questions.keySet());
    }

    /** Whether one of {@code paths} reads a fact that was saved without a value. */
    public boolean readsNull(Set<String> paths) {
        return facts.keySet().stream()
                .anyMatch(name -> facts.get(name) == null
                        && paths.stream().anyMatch(path -> path.startsWith("facts/" + name + "/")));
    }
}
