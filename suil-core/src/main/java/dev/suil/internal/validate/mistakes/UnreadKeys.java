package dev.suil.internal.validate.mistakes;

import dev.suil.Node;
import dev.suil.data.Entries;
import dev.suil.data.KeyPath;
import dev.suil.data.Mapping;
import dev.suil.data.Origin;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.data.Written;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.ModuleValues;
import dev.suil.internal.module.ReadKeys;
import dev.suil.internal.resolve.Lazy;
import dev.suil.internal.resolve.NotATypo;
import dev.suil.internal.resolve.ResolvedRun;
import dev.suil.internal.resolve.RoleDefaults;
import dev.suil.internal.resolve.UsedKeys;
import dev.suil.internal.resolve.WorkspaceData;
import dev.suil.internal.support.data.Contents;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.NameTypos;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.NearNames;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keys that a module does not read in its configuration. Such a key is a slip if it is one edit from a name that
 * the module reads there, or if the module reads its name further up or down. A value that several nodes share is checked
 * for the first of them.
 */
final class UnreadKeys {

    private final WorkspaceData data;
    private final ResolvedRun directory;
    private final boolean warns;
    private final NameReaders readers;
    private final NotATypo comments;
    private final ReadNames near = new ReadNames();
    private final Set<List<Object>> judged = new HashSet<>();
    private final Map<ReadKeys, Set<Value>> seen = new IdentityHashMap<>();

    /** @param warns whether to report the keys that are no slips too, which needs the layers of all nodes */
    UnreadKeys(WorkspaceData data, ResolvedRun directory, boolean warns) {
        this.data = data;
        this.directory = directory;
        this.warns = warns;
        this.readers = new NameReaders(data);
        this.comments = new NotATypo(data);
    }

    /** @param modules all modules of {@code node} that have code */
    List<Mistake> of(Node node, LoadedModule module, List<LoadedModule> modules) {
        Search search = new Search(node, module, modules);
        node.config(module.name())
                .ifPresent(config -> search.find(config, KeyPath.of(module.name()), List.of(search.reads)));
        return search.found;
    }

    /** Whether the configuration of {@code module} has the node's {@code vars}, of which each module reads a part. */
    private static boolean hasSharedKeys(Node node, LoadedModule module) {
        Entries<Value> vars = entries(node, RoleDefaults.VARS);
        Entries<Value> own = entries(node, module.name());
        return !module.name().equals(RoleDefaults.VARS)
                && IntStream.range(0, own.size())
                        .anyMatch(i -> RoleDefaults.isFile(own.keyOrigin(i).file())
                                || own.key(i).equals(RoleDefaults.PLAY)
                                || own.key(i).equals(RoleDefaults.OF_PLAY)
                                || (vars.has(own.key(i))
                                        && vars.keyOrigin(vars.indexOf(own.key(i)))
                                                .equals(own.keyOrigin(i))));
    }

    private static Entries<Value> entries(Node node, String key) {
        return node.config(key).map(Mapping::entries).orElse(Entries.empty());
    }

    /** The search in the configuration of one module on one node. */
    private final class Search {

        private final Node node;
        private final LoadedModule module;
        private final List<LoadedModule> modules;
        private final ReadKeys reads;
        private final boolean shared;
        private final List<Mistake> found = new ArrayList<>();

        Search(Node node, LoadedModule module, List<LoadedModule> modules) {
            this.node = node;
            this.module = module;
            this.modules = modules;
            this.reads = ModuleValues.of(module).reads();
            this.shared = !reads.isAll() && hasSharedKeys(node, module);
        }

        /** @param levels what the module reads of {@code value}, and then of each mapping around it */
        void find(Value value, KeyPath path, List<ReadKeys> levels) {
            ReadKeys here = levels.get(0);
            if (here.isAll()
                    || !(value instanceof Mapping || value instanceof Sequence)
                    || !seen.computeIfAbsent(here, any -> Collections.newSetFromMap(new IdentityHashMap<>()))
                            .add(value)) {
                return;
            }
            if (value instanceof Sequence list) {
                list.items().forEach(item -> find(item, path, below(here.items(), levels)));
            } else if (value instanceof Mapping mapping) {
                Entries<Value> entries = mapping.entries();
                for (int i = 0; i < entries.size(); i++) {
                    ReadKeys inside = here.at(entries.key(i));
                    if (inside.isNothing()) {
                        unread(entries, i, path, levels);
                    } else {
                        find(entries.value(i), path.child(entries.key(i)), below(inside, levels));
                    }
                }
            }
        }

        private static List<ReadKeys> below(ReadKeys inner, List<ReadKeys> levels) {
            return Stream.concat(Stream.of(inner), levels.stream()).toList();
        }

        private void unread(Entries<Value> entries, int index, KeyPath parent, List<ReadKeys> levels) {
            String key = entries.key(index);
            Origin place = entries.keyOrigin(index);
            Value value = entries.value(index);
            Optional<String> misspelt = near.meant(
                            key, Contents.entriesOrNone(value).keys(), levels.get(0))
                    .filter(name -> levels.size() > 1 || !ModuleScope.RESERVED.contains(name));
            ModuleValues values = ModuleValues.of(module);
            if (shared && (misspelt.isEmpty() || place.file().startsWith("modules/"))
                    || UsedKeys.isForOthers(place)
                    || !judged.add(List.of(parent, place))
                    || values.describes(key)
                            && misspelt.filter(name -> !values.describes(name)).isEmpty()) {
                return;
            }
            KeyPath path = parent.child(key);
            Problem problem = Problem.of(
                            ProblemCode.WORKSPACE_UNUSED_KEY,
                            place,
                            Messages.text("UnreadKeys.unread", module.name(), key))
                    .withPath(path);
            Mistake warning = Mistake.of(problem, false, key);
            if (comments.accepts(warning)) {
                return;
            }
            Optional<WrittenKey> written = WrittenKey.at(place, directory.layers(node));
            Lazy<Boolean> copied = new Lazy<>(() -> shared || WrittenKey.isRepeated(value, node.data()));
            Optional<String> slip = written.flatMap(one -> misspelt.filter(
                                    name -> !one.beside().has(name))
                            .map(name -> Messages.text("Suggest.didYouMean", name))
                            .or(() -> misspeltParent(parent, key, levels))
                            .or(() -> misplaced(one, key, levels).filter(any -> !isDefault(place) && !copied.get())))
                    .filter(any -> !data.otherReaders().names(path) && !(copied.get() && isReadElsewhere(key)));
            if (slip.isPresent()) {
                found.add(Mistake.of(problem.withHint(slip.get()), true, key)
                        .changing(node.moduleNames().contains(key) && misspelt.isEmpty() ? KeyPath.of(key) : path));
            } else if (warns
                    && !values.hasSchema()
                    && !copied.get()
                    && !data.otherReaders().read(path)) {
                warn(warning, entries, index, levels);
            }
        }

        /** A key that is only near a name, or that the module reads in another mapping, makes removals wait. */
        private void warn(Mistake warning, Entries<Value> entries, int index, List<ReadKeys> levels) {
            String key = entries.key(index);
            Set<String> known = new TreeSet<>(levels.get(0).names());
            known.removeAll(levels.size() == 1 ? ModuleScope.RESERVED : Set.<String>of());
            Optional<String> meant = Suggest.nearest(key, known);
            if (isDefault(entries.keyOrigin(index))
                    && meant.filter(name -> !entries.has(name)).isEmpty()) {
                return;
            }
            boolean suspect = meant.isPresent()
                    || reads.namesAnywhere(key)
                    || Contents.entriesOrNone(entries.value(index)).keys().stream()
                            .anyMatch(reads::namesAnywhere);
            Mistake hinted = warning.with(warning.problem()
                    .withHint(meant.map(name -> Messages.text("Suggest.didYouMean", name))
                            .orElse(Messages.text("UnreadKeys.unreadHint"))));
            found.add(suspect ? hinted.changing(KeyPath.of(module.name())) : hinted);
        }

        /** The author of a module may keep a default that it does not use. */
        private boolean isDefault(Origin place) {
            return place.file().startsWith("modules/" + module.name() + "/data/");
        }

        private boolean isReadElsewhere(String key) {
            return readers.inAnyModule(key)
                    || modules.stream()
                            .anyMatch(other -> ModuleValues.of(other).reads().isAll() && hasSharedKeys(node, other));
        }

        /** The hint for a key that the module reads below a name that is one slip from that of its {@code parent}. */
        private Optional<String> misspeltParent(KeyPath parent, String key, List<ReadKeys> levels) {
            String above = parent.segments().get(parent.segments().size() - 1);
            return levels.stream()
                    .skip(1)
                    .flatMap(level -> level.names().stream()
                            .filter(name -> NameTypos.isSlip(above, name)
                                    && level.at(name).namesAnywhere(key)
                                    && !ModuleValues.of(module).describes(name)
                                    && node.get(new KeyPath(parent.segments()
                                                            .subList(
                                                                    0,
                                                                    parent.segments()
                                                                                    .size()
                                                                            - 1))
                                                    .child(name))
                                            .isEmpty()))
                    .findFirst()
                    .map(name -> Messages.text("UnreadKeys.parentHint", name, above));
        }

        /** The hint for a key with a wrong indentation; empty for any other key. */
        private Optional<String> misplaced(WrittenKey written, String key, List<ReadKeys> levels) {
            ReadKeys here = levels.get(0);
            Entries<? extends Written> inside = Contents.entriesOrNone(written.value());
            boolean ofTop = node.moduleNames().contains(key) || key.equals("deployment") || key.equals("labels")
                    ? inside.size() > 0
                    : key.equals("modules") && Contents.isList(written.value());
            if (key.equals(module.name()) && inside.size() > 0
                    || inside.size() > 0
                            && !NearNames.isForOldFiles(key)
                            && inside.keys().stream()
                                    .allMatch(name -> here.names().contains(name)
                                            && !written.beside().has(name))) {
                return Optional.of(Messages.text("UnreadKeys.unwrapHint", inside.key(0), key));
            } else if (ofTop && !written.layer().data().has(key)) {
                return Optional.of(Messages.text("UnreadKeys.topLevelHint", key));
            } else if (key.contains(".") && here.names().contains(key.substring(0, key.indexOf('.')))) {
                return Optional.of(IgnoredKeys.nested(key));
            }
            // The items of a list have a name for '!merge', and for their reader.
            boolean vertical = !(key.equals("name") && levels.size() > 1)
                    && (here.namesAnywhere(key)
                            || levels.stream().anyMatch(level -> level.names().contains(key)));
            Set<Boolean> set = new HashSet<>();
            whereRead(written.layer().data().get(module.name()), reads, key, set);
            return vertical && !set.equals(Set.of(true))
                    ? reads.pathTo(key)
                            .map(path -> Messages.text(
                                    "UnreadKeys.movedHint",
                                    KeyPath.of(module.name()).join(path)))
                    : Optional.empty();
        }

        /** Adds whether {@code key} is set, for each mapping in {@code tagged} from which the module reads it. */
        private static void whereRead(@Nullable Written tagged, ReadKeys reads, String key, Set<Boolean> set) {
            if (tagged == null || !reads.namesAnywhere(key)) {
                return;
            }
            Written value = Contents.untagged(tagged);
            Entries<? extends Written> entries = Contents.entries(value);
            if (entries != null) {
                if (reads.names().contains(key)) {
                    set.add(entries.has(key));
                }
                entries.keys().forEach(name -> whereRead(entries.get(name), reads.at(name), key, set));
            } else if (Contents.isList(value)) {
                Contents.items(value).forEach(item -> whereRead(item, reads.items(), key, set));
            }
        }
    }
}
