package dev.suil.internal.validate;

import dev.suil.Directory;
import dev.suil.Node;
import dev.suil.OsFacts;
import dev.suil.data.Entries;
import dev.suil.data.Mapping;
import dev.suil.data.Scalar;
import dev.suil.data.Secret;
import dev.suil.data.Sequence;
import dev.suil.data.Value;
import dev.suil.internal.json.RunJson;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.compile.ClassPath;
import dev.suil.internal.resolve.LayeredWorkspace;
import dev.suil.internal.support.data.NothingFound;
import dev.suil.internal.support.problem.Mistake;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.workspace.CacheFolder;
import dev.suil.internal.workspace.ModuleHomes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Checks runs that are only displayed, without loading Java module code. suil caches a check without findings, and
 * checks the run again only after its data, the modules or suil itself have changed, because loading the modules takes
 * longer than everything else.
 */
public final class CheckedRuns {

    private static final String FOLDER = "checked";

    private CheckedRuns() {}

    /**
     * Returns a {@code Directory} without the nodes whose modules have problems. It lists each problem once, including
     * those already in {@code directory}.
     */
    public static Directory check(LayeredWorkspace workspace, Directory directory) {
        ModuleHomes homes = workspace.moduleHomes();
        Optional<String> state = directory.problems().isEmpty() ? state(homes, directory) : Optional.empty();
        Path known = homes.cache().resolve(FOLDER).resolve(name(homes, directory));
        if (state.isPresent() && state.equals(read(known))) {
            return directory;
        }
        ModuleChecks modules = ModuleChecks.load(workspace, directory, false);
        Directory checked = modules.check(directory);
        List<Mistake> mistakes = modules.mistakes(checked);
        if (state.isPresent() && checked.problems().isEmpty() && mistakes.isEmpty()) {
            write(homes.cache(), known, state.get());
        }
        return RunChecks.with(checked, mistakes);
    }

    /** The name of the cache file: one for each run, however often its data changes. */
    private static String name(ModuleHomes homes, Directory directory) {
        Fingerprint name = new Fingerprint();
        name.add(homes.workspace().toAbsolutePath().toString());
        name.add(RunJson.of(directory.run()).toString());
        return name.toString();
    }

    /** A hash of everything that the result depends on; empty if a file cannot be read, which the check reports. */
    private static Optional<String> state(ModuleHomes homes, Directory directory) {
        Fingerprint state = new Fingerprint();
        TreeSet<String> modules = new TreeSet<>(homes.modules().all().keySet());
        directory.nodes().forEach(node -> {
            state.add(node);
            modules.addAll(node.moduleNames());
        });
        try {
            state.add(ClassPath.of(homes.surroundings().loader()).stamp());
            state.add(homes.edition().name());
            homes.surroundings().types().forEach(type -> state.add(type.getName()));
            for (String module : modules) {
                Optional<ModuleHomes.Home> home = homes.find(module, new Problems());
                state.add(module);
                if (home.isPresent()) {
                    ModuleFolder folder = ModuleFolder.of(home.get());
                    state.add(folder.shown());
                    for (String file : folder.ready() ? List.<String>of() : folder.code()) {
                        state.add(file + folder.files().stamp(file));
                    }
                }
            }
            return Optional.of(state.toString());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> read(Path file) {
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void write(Path cache, Path file, String state) {
        try {
            Files.writeString(CacheFolder.make(cache, FOLDER).resolve(file.getFileName()), state);
        } catch (IOException e) {
            // without a cache entry the run is checked again next time
        }
    }

    /**
     * A hash (FNV-1a) of everything that was added. A cryptographic digest would take as long as the check that it
     * saves, and is not needed: an attacker gains nothing from two runs with the same hash.
     */
    private static final class Fingerprint {

        private static final long START = 0xcbf29ce484222325L;
        private static final long PRIME = 0x100000001b3L;

        /** The values that many nodes share are among the first ones. */
        private static final int MOST_KNOWN = 8192;

        private final IdentityHashMap<Value, Long> known = new IdentityHashMap<>();
        private long hash = START;

        /** Adds the node's name, role, OS, labels and the configuration of its modules. */
        void add(Node node) {
            add(node.name());
            add(node.role());
            OsFacts os = node.os().orElse(null);
            add(os == null ? "" : os.asMap().toString());
            add(node.labels().toString());
            add(node.config());
        }

        private void add(Value value) {
            if (value instanceof Scalar scalar) {
                add((char) scalar.type().ordinal());
                add(scalar.text());
            } else if (value instanceof Secret secret) {
                add(secret.digest());
            } else {
                long part = hashOf(value);
                for (int shift = 0; shift < Long.SIZE; shift += Character.SIZE) {
                    add((char) (part >>> shift));
                }
            }
        }

        private long hashOf(Value collection) {
            Long earlier = known.get(collection);
            if (earlier != null) {
                return earlier;
            }
            long outer = hash;
            hash = START;
            if (collection instanceof Mapping mapping) {
                Entries<Value> entries = mapping.entries();
                add('{');
                for (int i = 0; i < entries.size(); i++) {
                    add(entries.key(i));
                    add(entries.value(i));
                }
            } else if (collection instanceof Sequence sequence) {
                add(NothingFound.is(sequence) ? '?' : '[');
                sequence.items().forEach(this::add);
            }
            long part = hash;
            hash = outer;
            if (known.size() < MOST_KNOWN) {
                known.put(collection, part);
            }
            return part;
        }

        void add(String text) {
            for (int i = 0; i < text.length(); i++) {
                add(text.charAt(i));
            }
            add('\0');
        }

        private void add(char next) {
            hash = (hash ^ next) * PRIME;
        }

        @Override
        public String toString() {
            return Long.toHexString(hash);
        }
    }
}
