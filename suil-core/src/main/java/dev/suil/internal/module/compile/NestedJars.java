package dev.suil.internal.module.compile;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/** Shows the compiler the classes of jars inside a jar, as in a Spring Boot program. A class path cannot name those. */
final class NestedJars extends ForwardingJavaFileManager<StandardJavaFileManager> {

    private final ClassLoader loader;

    NestedJars(StandardJavaFileManager files, ClassLoader loader) {
        super(files);
        this.loader = loader;
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        List<JavaFileObject> found = new ArrayList<>();
        super.list(location, name, kinds, recurse).forEach(found::add);
        if (location != StandardLocation.CLASS_PATH || !kinds.contains(JavaFileObject.Kind.CLASS) || name.isEmpty()) {
            return found;
        }
        String folder = name.replace('.', '/') + "/";
        for (URL place : Collections.list(loader.getResources(folder))) {
            boolean nested = place.getPath().indexOf('!') != place.getPath().lastIndexOf('!');
            if (nested && place.openConnection() instanceof JarURLConnection jar) {
                jar.getJarFile().stream()
                        .map(JarEntry::getName)
                        .filter(entry -> entry.startsWith(folder)
                                && entry.endsWith(".class")
                                && entry.indexOf('/', folder.length()) < 0)
                        .forEach(entry -> found.add(new Nested(entry, loader)));
            }
        }
        return found;
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof Nested nested
                ? nested.entry.substring(0, nested.entry.lastIndexOf('.')).replace('/', '.')
                : super.inferBinaryName(location, file);
    }

    private static final class Nested extends SimpleJavaFileObject {

        private final String entry;
        private final ClassLoader loader;

        Nested(String entry, ClassLoader loader) {
            super(URI.create("nested:/" + entry), Kind.CLASS);
            this.entry = entry;
            this.loader = loader;
        }

        @Override
        public InputStream openInputStream() {
            return Objects.requireNonNull(loader.getResourceAsStream(entry), entry);
        }
    }
}
