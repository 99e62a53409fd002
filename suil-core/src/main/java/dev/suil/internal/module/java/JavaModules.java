package dev.suil.internal.module.java;

import dev.suil.data.Origin;
import dev.suil.internal.module.CodeDigest;
import dev.suil.internal.module.Configuration;
import dev.suil.internal.module.LoadedModule;
import dev.suil.internal.module.ModuleContent;
import dev.suil.internal.module.ModuleFolder;
import dev.suil.internal.module.ModuleScope;
import dev.suil.internal.module.compile.ClassPath;
import dev.suil.internal.module.compile.CompiledCache;
import dev.suil.internal.module.compile.SourceCompiler;
import dev.suil.internal.module.declared.TypeRecord;
import dev.suil.internal.module.java.JavaModule.SourcePlaces;
import dev.suil.internal.support.problem.Problems;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Surroundings;
import dev.suil.module.Module;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Loads a module written in Java.
 *
 * @param types the resource types that the module may declare by name
 */
public record JavaModules(
        Surroundings surroundings,
        Map<String, TypeRecord> types,
        ModuleFolder folder,
        String digest,
        ModuleScope scope,
        Configuration check) {

    /** Loads a module from Java sources, compiling them unless their classes are cached. */
    public Optional<LoadedModule> ofSources(List<String> sources, Problems problems) throws IOException {
        ClassPath classPath = ClassPath.of(surroundings.loader());
        String key = new CodeDigest()
                .files(folder, sources)
                .text(SourceCompiler.RELEASE)
                .text(classPath.stamp())
                .hex();
        Map<String, byte[]> texts = new LinkedHashMap<>();
        for (String source : sources) {
            texts.put(source, folder.read("", source).orElseThrow(() -> new NoSuchFileException(source)));
        }

        Optional<Path> compiled = new CompiledCache(surroundings.cache()).get(key, target -> {
            // Without this module of the JDK, not even the class that asks for a compiler can be loaded.
            if (ModuleLayer.boot().findModule("java.compiler").isEmpty()) {
                problems.add(Problem.of(
                                ProblemCode.MODULE_CODE,
                                folder.place(sources.get(0)),
                                Messages.text("SourceCompiler.javaSourcesNeedJdk"))
                        .withHint(Messages.text("SourceCompiler.jdkHint")));
                return false;
            }
            return new SourceCompiler(folder.shown(), texts).compile(target, classPath, problems);
        });
        if (compiled.isEmpty()) {
            return Optional.empty();
        }
        ModuleClasses classes =
                ModuleClasses.in(List.of(compiled.get()), surroundings.loader(), folder.place(sources.get(0)));
        return classes.scan(compiled.get(), problems).map(module -> loaded(module, sources, classes.loader()));
    }

    /** Loads a module from jars. Returns empty if the jars only provide resource types, or if there are problems. */
    public Optional<LoadedModule> ofJars(List<String> jars, Problems problems) throws IOException {
        ModuleClasses classes = ModuleClasses.in(surroundings, folder, jars);
        return classes.hasTypesAlone()
                ? Optional.empty()
                : classes.service(problems).map(module -> loaded(module, List.of(), classes.loader()));
    }

    /** Wraps a module instance passed in by the calling program. */
    public LoadedModule ofProgram(Module<?> module) {
        return loaded(() -> module, List.of(), module.getClass().getClassLoader());
    }

    private LoadedModule loaded(Supplier<Module<?>> module, List<String> sources, ClassLoader loader) {
        SourcePlaces places = new SourcePlaces(folder, sources, loader);
        return new JavaModule(digest, folder, ModuleContent.templates(folder), places, types, module, scope, check);
    }

    /** The resource types listed in a module's jars. */
    public static List<TypeRecord> types(
            Surroundings surroundings, ModuleFolder folder, List<String> jars, Problems problems) throws IOException {
        return ModuleClasses.in(surroundings, folder, jars).types(problems);
    }

    /**
     * The classes of a Java module, in their own class loader, a child of suil's. This separates modules from each
     * other; it does not restrict what they may do.
     *
     * @param place where to report problems with the classes as a whole
     */
    private record ModuleClasses(URLClassLoader loader, Origin place) {

        /** A class loader reads a jar bit by bit, so it gets a copy that no checkout replaces. */
        static ModuleClasses in(Surroundings surroundings, ModuleFolder folder, List<String> jars) throws IOException {
            Path copies = new CompiledCache(surroundings.cache())
                    .get(new CodeDigest().files(folder, jars).hex(), target -> {
                        for (String jar : jars) {
                            try (InputStream in = folder.content("", jar)
                                    .orElseThrow(() -> new NoSuchFileException(jar))
                                    .open()) {
                                Files.copy(in, target.resolve(jar));
                            }
                        }
                        return true;
                    })
                    .orElseThrow();
            return in(jars.stream().map(copies::resolve).toList(), surroundings.loader(), folder.place(jars.get(0)));
        }

        /** The classes in folders and jars. */
        static ModuleClasses in(List<Path> paths, ClassLoader parent, Origin place) throws MalformedURLException {
            List<URL> urls = new ArrayList<>();
            for (Path path : paths) {
                urls.add(path.toUri().toURL());
            }
            return new ModuleClasses(new OwnFirst(urls.toArray(URL[]::new), parent), place);
        }

        /**
         * Searches the module first, because the calling program (such as the module's test) may have the same classes
         * on its class path.
         */
        private static final class OwnFirst extends URLClassLoader {

            /** The packages that suil and its modules share. */
            private static final List<String> SHARED =
                    List.of("java.", "dev.suil.", "com.fasterxml.jackson.annotation.");

            OwnFirst(URL[] urls, ClassLoader parent) {
                super(urls, parent);
            }

            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                synchronized (getClassLoadingLock(name)) {
                    if (findLoadedClass(name) == null
                            && SHARED.stream().noneMatch(name::startsWith)
                            && findResource(name.replace('.', '/') + ".class") != null) {
                        return findClass(name);
                    }
                    return super.loadClass(name, resolve);
                }
            }
        }

        /** Finds the single module class under {@code folder}. The supplier creates a new instance each time. */
        Optional<Supplier<Module<?>>> scan(Path folder, Problems problems) throws IOException {
            List<Constructor<?>> found = new ArrayList<>();
            List<String> unusable = new ArrayList<>();
            try {
                for (String name : classNames(folder)) {
                    Class<?> type = Class.forName(name, false, loader);
                    if (!Module.class.isAssignableFrom(type) || Modifier.isAbstract(type.getModifiers())) {
                        continue;
                    }
                    constructor(type).ifPresentOrElse(found::add, () -> unusable.add(name));
                }
            } catch (ClassNotFoundException | LinkageError e) {
                problems.add(unloadable(e));
                return Optional.empty();
            }
            if (found.size() == 1) {
                Constructor<?> constructor = found.get(0);
                return Optional.of(() -> make(constructor));
            }
            problems.add(found.isEmpty() ? none(unusable) : several(found));
            return Optional.empty();
        }

        /** The only module that the jars offer as a service. */
        Optional<Supplier<Module<?>>> service(Problems problems) {
            try {
                @SuppressWarnings("rawtypes")
                List<ServiceLoader.Provider<Module>> found = ServiceLoader.load(Module.class, loader).stream()
                        .filter(provider -> provider.type().getClassLoader() == loader)
                        .toList();
                if (found.size() == 1) {
                    return Optional.of(() -> found.get(0).get());
                }
                problems.add(Problem.of(
                                ProblemCode.MODULE_CODE,
                                place,
                                found.isEmpty()
                                        ? Messages.text("JavaModules.noService")
                                        : Messages.text("JavaModules.severalServices"))
                        .withHint(Messages.text("JavaModules.serviceHint")));
            } catch (ServiceConfigurationError | LinkageError e) {
                problems.add(unloadable(e));
            }
            return Optional.empty();
        }

        /** The resource types that the jars list. */
        List<TypeRecord> types(Problems problems) throws IOException {
            try {
                List<TypeRecord> types = TypeRecord.in(loader);
                types.forEach(TypeRecord::type);
                return types;
            } catch (LinkageError e) {
                problems.add(unloadable(e));
                return List.of();
            }
        }

        /** Whether the jars have resource types for other modules, but no module. */
        boolean hasTypesAlone() throws IOException {
            try {
                return !TypeRecord.in(loader).isEmpty()
                        && ServiceLoader.load(Module.class, loader).stream()
                                .noneMatch(provider -> provider.type().getClassLoader() == loader);
            } catch (ServiceConfigurationError | LinkageError e) {
                return false;
            }
        }

        private static Module<?> make(Constructor<?> constructor) {
            try {
                return (Module<?>) constructor.newInstance();
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(
                        "the module cannot be constructed", e.getCause() == null ? e : e.getCause());
            }
        }

        private static Optional<Constructor<?>> constructor(Class<?> type) {
            try {
                return Modifier.isPublic(type.getModifiers()) ? Optional.of(type.getConstructor()) : Optional.empty();
            } catch (NoSuchMethodException e) {
                return Optional.empty();
            }
        }

        private static List<String> classNames(Path folder) throws IOException {
            try (Stream<Path> files = Files.walk(folder)) {
                return files.map(file -> folder.relativize(file).toString())
                        .filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
                        .map(name -> name.substring(0, name.length() - ".class".length())
                                .replace('/', '.')
                                .replace('\\', '.'))
                        .sorted()
                        .toList();
            }
        }

        private Problem none(List<String> unusable) {
            if (unusable.isEmpty()) {
                return Problem.of(ProblemCode.MODULE_CODE, place, Messages.text("JavaModules.noClass"))
                        .withHint(Messages.text("JavaModules.noClassHint"));
            }
            return Problem.of(
                            ProblemCode.MODULE_CODE, place, Messages.text("JavaModules.unusableClass", unusable.get(0)))
                    .withHint(Messages.text("JavaModules.constructorHint"));
        }

        private Problem several(List<Constructor<?>> found) {
            List<String> names =
                    found.stream().map(one -> one.getDeclaringClass().getName()).toList();
            return Problem.of(
                            ProblemCode.MODULE_CODE,
                            place,
                            Messages.text("JavaModules.severalClasses", String.join(", ", names)))
                    .withHint(Messages.text("JavaModules.severalClassesHint"));
        }

        private Problem unloadable(Throwable e) {
            return Problem.of(ProblemCode.MODULE_CODE, place, Messages.text("JavaModules.cannotLoad", e))
                    .withHint(Messages.text("JavaModules.cannotLoadHint"));
        }
    }
}
