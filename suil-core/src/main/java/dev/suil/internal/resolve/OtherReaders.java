package dev.suil.internal.resolve;

import dev.suil.Run;
import dev.suil.SuilException;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.yaml.ReadFile;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What lookups, references, phases, exports and Nix can read of the data. Reads the layers when it is first asked. Thread-safe. */
public final class OtherReaders {

    private static final int MOST_OTHER_NODES = 300;

    private final WorkspaceData data;
    private final Lazy<List<String>> nixFiles;
    private final Lazy<String> expressions;
    private final Lazy<String> nixCode;
    private final Lazy<Set<String>> listed;
    private final Lazy<UsedKeys> used;
    private final Map<KeyPath, Boolean> known = new ConcurrentHashMap<>();

    OtherReaders(WorkspaceData data) {
        this.data = data;
        this.nixFiles = new Lazy<>(this::findNix);
        this.nixCode = new Lazy<>(
                () -> nixFiles.get().stream().map(data.layers().files()::text).collect(Collectors.joining("\n")));
        this.listed = new Lazy<>(this::listedModules);
        this.expressions = new Lazy<>(this::expressions);
        this.used = new Lazy<>(() -> new UsedKeys(data.common(), layers()));
    }

    /** Whether {@link #read} would slow {@code run} down, because it needs the files of many other nodes. */
    public boolean isSlowFor(Run run) {
        try {
            return !run.namedNodes().isEmpty()
                    && data.layers().files().hasMore(data.common().hierarchy().nodesFolder(), MOST_OTHER_NODES);
        } catch (SuilException e) {
            return true; // a run of named nodes must work without a list of the others
        }
    }

    /** Nix gets all of the data, so it may read any key. */
    public boolean includeNix() {
        return !nixFiles.get().isEmpty();
    }

    /** @param path a path of keys, without list positions */
    public boolean read(KeyPath path) {
        return known.computeIfAbsent(
                path,
                unknown -> includeNix() || isInExpression(path) || used.get().reads(path));
    }

    /** Like {@link #read}, but a reader must name the key. Taking a whole mapping does not show that each key in it is right. */
    public boolean names(KeyPath path) {
        String key = path.segments().get(path.segments().size() - 1);
        Pattern word = Pattern.compile("(?<![\\w-])" + Pattern.quote(key) + "(?![\\w-])");
        return used.get().names(path)
                || path.segments().size() == 1 && used.get().has(key)
                || word.matcher(expressions.get()).find()
                || word.matcher(nixCode.get()).find();
    }

    /** Whether {@code name} has a folder or a source, or any list of modules has it. */
    public boolean isModule(String name) {
        return data.modules().has(name) || isListed(name);
    }

    /** Whether any list of modules has {@code name}, or another module requires it. */
    public boolean isListed(String name) {
        return listed.get().contains(name);
    }

    private Set<String> listedModules() {
        Set<String> names = new HashSet<>(data.common().modules().names().keySet());
        data.layers().all().forEach(file -> names.addAll(file.modules().names().keySet()));
        data.modules()
                .names()
                .forEach(module -> names.addAll(
                        data.layers().requires(module).value().anywhere().keySet()));
        return names;
    }

    /** Whether a phase or an export names the last key, or takes the whole value of a key before it. */
    private boolean isInExpression(KeyPath path) {
        List<String> keys = path.segments();
        String whole = keys.stream().map(Pattern::quote).collect(Collectors.joining("|"));
        String last = Pattern.quote(keys.get(keys.size() - 1));
        return Pattern.compile("(?<![\\w-])(?:" + last + "|(?:" + whole + "|config|data)(?!\\.\\w))(?![\\w-])")
                .matcher(expressions.get())
                .find();
    }

    private String expressions() {
        ReadFile common = data.layers().files().layer(CommonFile.FILE);
        Entries<? extends Written> entries = Contents.entriesOrNone(common == null ? null : common.root());
        return Stream.of("phases", "exports")
                .flatMap(key -> Stream.<Written>ofNullable(entries.get(key)))
                .flatMap(Contents::leaves)
                .map(leaf -> leaf instanceof Scalar scalar ? scalar.text() : "")
                .collect(Collectors.joining("\n"));
    }

    /** Whether any layer has a key at {@code field}, even without a value. */
    public boolean canFind(KeyPath field) {
        Stream<Layer> ofNodes = data.nodeNames().stream()
                .flatMap(node -> Stream.ofNullable(data.layers().own(data.nodeFile(node))))
                .flatMap(OwnFile::parts)
                .map(OwnFile::layer);
        return Stream.concat(layers().stream(), ofNodes).anyMatch(layer -> Contents.has(layer.data(), field));
    }

    /** What all layers read. */
    public UsedKeys used() {
        return used.get();
    }

    /** What {@code some} layers, {@code common.yaml} and the data of the modules read. */
    public UsedKeys used(Stream<Layer> some) {
        return new UsedKeys(data.common(), layers(some));
    }

    private List<Layer> layers() {
        return layers(data.layers().all().stream().map(OwnFile::layer));
    }

    private List<Layer> layers(Stream<Layer> some) {
        Stream<Layer> ofModules = data.modules().names().stream()
                .flatMap(module -> Stream.concat(
                        data.layers().defaults(module), data.layers().osData(module)));
        return Stream.concat(Stream.concat(ofModules, Stream.of(data.common().layer())), some)
                .toList();
    }

    private List<String> findNix() {
        return Stream.concat(
                        data.common().exports().values().stream()
                                .flatMap(export -> CommonFile.nixFile(export).map(Scalar::text).stream()),
                        data.modules().names().stream().flatMap(module -> nixFiles("modules/" + module, 1)))
                .toList();
    }

    private Stream<String> nixFiles(String folder, int deeper) {
        return data.layers().files().names(folder).stream()
                .flatMap(name -> name.endsWith(".nix")
                        ? Stream.of(folder + "/" + name)
                        : deeper > 0 && !name.contains(".")
                                ? nixFiles(folder + "/" + name, deeper - 1)
                                : Stream.empty());
    }
}
