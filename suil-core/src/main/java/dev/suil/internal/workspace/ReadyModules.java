package dev.suil.internal.workspace;

import dev.suil.internal.problem.Problems;
import dev.suil.internal.text.Messages;
import dev.suil.internal.yaml.YamlReader;
import dev.suil.resource.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The modules that come with suil. A workspace uses one with {@code builtin: true} in {@code modules.yaml}. */
public final class ReadyModules {

    private static final String PACKAGE = "dev/suil/modules/";

    /** The name of the unpacked folder, after the jar was read. It cannot change while the program runs. */
    private static final AtomicReference<@Nullable String> UNPACKED = new AtomicReference<>();

    private ReadyModules() {}

    /**
     * The folder that contains the module folders. If suil runs from a jar, the modules are unpacked under
     * {@code cache}, once per version.
     */
    public static Path folder(Path cache) throws IOException {
        String known = UNPACKED.get();
        if (known != null) {
            Path folder = CacheFolder.make(cache, "modules").resolve(known);
            if (Files.isDirectory(folder)) {
                return folder;
            }
        }
        URL module = Objects.requireNonNull(ReadyModules.class.getResource("/" + PACKAGE + "base/module.yaml"));
        String path = module.getPath();
        int inJar = path.indexOf("!/");
        if (inJar < 0) {
            return Path.of(URI.create(module.toString())).resolve("../..").normalize();
        }
        try (JarFile jar =
                new JarFile(Path.of(URI.create(path.substring(0, inJar))).toFile())) {
            List<JarEntry> files = jar.stream()
                    .filter(entry -> entry.getName().startsWith(PACKAGE) && !entry.isDirectory())
                    .toList();
            String contents = files.stream()
                    .map(file -> file.getName() + " " + file.getCrc())
                    .collect(Collectors.joining("\n"));
            String name = Bytes.of(contents).sha256().substring(0, 32);
            UNPACKED.set(name);
            Path folder = CacheFolder.make(cache, "modules").resolve(name);
            if (!Files.isDirectory(folder)) {
                unpack(jar, files, folder);
            }
            return folder;
        }
    }

    /** The names of the modules, sorted. */
    public static List<String> names(Path cache) throws IOException {
        try (Stream<Path> folders = Files.list(folder(cache))) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    private static void unpack(JarFile jar, List<JarEntry> files, Path folder) throws IOException {
        Path fresh = Files.createTempDirectory(folder.getParent(), ".new-");
        try {
            for (JarEntry file : files) {
                Path target = fresh.resolve(file.getName().substring(PACKAGE.length()));
                Files.createDirectories(target.getParent());
                try (InputStream in = jar.getInputStream(file)) {
                    Files.copy(in, target);
                }
            }
            CacheFolder.putInPlace(fresh, folder);
        } finally {
            FileTrees.delete(fresh);
        }
    }

    /** A hint on how to use the built-in module {@code name}; empty if there is no such module. */
    public static Optional<String> hint(String name) {
        return Names.isModule(name) && ReadyModules.class.getResource("/" + PACKAGE + name + "/module.yaml") != null
                ? Optional.of(Messages.text("ReadyModules.builtinHint", name))
                : Optional.empty();
    }

    /** The other built-in modules that {@code name} requires. */
    static Set<String> required(String name) {
        try (InputStream in = ReadyModules.class.getResourceAsStream("/" + PACKAGE + name + "/requires.yaml")) {
            return in == null
                    ? Set.of()
                    : Requires.of(YamlReader.readPlain(in.readAllBytes(), name), new Problems())
                            .anywhere()
                            .keySet();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
