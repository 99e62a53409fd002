package dev.suil.internal.resolve;

import dev.suil.Run;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Scalar;
import dev.suil.data.Written;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.Layer;
import dev.suil.internal.yaml.ReadFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What lookups, references, phases, exports and Nix can read of the data. Reads the layers when it is first asked. Thread-safe. */
public final class OtherReaders {

    private final WorkspaceData data;
    private final Lazy<Boolean> nix;
    private final Lazy<String> expressions;
    private final Lazy<UsedKeys> used;
    private final Map<KeyPath, Boolean> known = new ConcurrentHashMap<>();

    OtherReaders(WorkspaceData data) {
        this.data = data;
        this.nix = new Lazy<>(() -> IgnoredKeys.goesToNix(data));
        this.expressions = new Lazy<>(this::expressions);
        this.used = new Lazy<>(this::used);
    }

    /** Whether {@link #read} would slow {@code run} down, because it needs the files of many other nodes. */
    public boolean isSlowFor(Run run) {
        return IgnoredKeys.hasManyOthers(data, run);
    }

    /** @param path a path of keys, without list positions */
    public boolean read(KeyPath path) {
        return known.computeIfAbsent(
                path, unknown -> nix.get() || isInExpression(path) || used.get().reads(path));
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
        Entries<? extends Written> entries = common == null ? null : Contents.entries(common.root());
        return entries == null
                ? ""
                : Stream.of("phases", "exports")
                        .flatMap(key -> Stream.<Written>ofNullable(entries.get(key)))
                        .flatMap(Contents::leaves)
                        .map(leaf -> leaf instanceof Scalar scalar ? scalar.text() : "")
                        .collect(Collectors.joining("\n"));
    }

    /** Whether a lookup in any layer reads a fact. */
    boolean readFacts() {
        return used.get().readsFacts();
    }

    /** Whether any layer has a key at {@code field}, even without a value. */
    public boolean canFind(KeyPath field) {
        Stream<Layer> ofNodes = data.nodeNames().stream()
                .flatMap(node -> Stream.ofNullable(data.layers().own(data.nodeFile(node))))
                .flatMap(OwnFile::parts)
                .map(OwnFile::layer);
        return Stream.concat(layers().stream(), ofNodes)
                .anyMatch(layer -> WorkspaceData.OsLayers.has(layer.data(), field));
    }

    private UsedKeys used() {
        return new UsedKeys(data.common(), List.of(), layers());
    }

    private List<Layer> layers() {
        List<Layer> layers = new ArrayList<>(IgnoredKeys.ofModules(data));
        layers.add(data.common().layer());
        data.layers().all().forEach(file -> layers.add(file.layer()));
        return layers;
    }
}
