package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import dev.suil.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** suil's settings, from the environment and some variables in the workspace's {@code .env}. The environment wins. */
public final class Settings {

    /**
     * The variables that {@code .env} can set. Other people may have written the file, so it cannot set programs or
     * folders.
     */
    private static final Set<String> OF_WORKSPACE =
            Set.of("SUIL_AGE_KEY", "SUIL_AGE_KEY_FILE", "SUIL_AGE_RECIPIENT", "SUIL_SUDO_PASSWORD", "SUIL_LOG_COLOR");

    private final Map<String, String> environment;
    private final DotEnv dotEnv;
    private final Path workspace;
    private final Path directory;
    private final Consumer<Problem> warnings;
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    private Settings(
            Map<String, String> environment,
            DotEnv dotEnv,
            Path workspace,
            Path directory,
            Consumer<Problem> warnings) {
        this.environment = environment;
        this.dotEnv = dotEnv;
        this.workspace = workspace;
        this.directory = directory;
        this.warnings = warnings;
    }

    /**
     * Reads the settings. {@code .env} is optional.
     *
     * @param directory the base for relative paths in {@code env}; those in {@code .env} are relative to the workspace
     * @throws CommandException if {@code .env} cannot be read, or sets a suil variable that is not allowed there
     */
    public static Settings read(Map<String, String> env, Path workspace, Path directory) {
        DotEnv dotEnv = DotEnv.read(workspace.resolve(".env"));
        for (String name : dotEnv.names(name -> name.startsWith("SUIL_"))) {
            if (!OF_WORKSPACE.contains(name) && !env.containsKey(name)) {
                throw CommandException.usage(
                        Messages.text("Settings.envCannotSet", name), Messages.text("Settings.environmentHint"));
            }
        }
        return new Settings(Map.copyOf(env), dotEnv, workspace, directory, warning -> {});
    }

    /** Returns settings that give {@code receiver} a warning for each doubtful setting that they take from {@code .env}. */
    public Settings warningTo(Consumer<Problem> receiver) {
        return new Settings(environment, dotEnv, workspace, directory, receiver);
    }

    /**
     * The value of {@code name}; empty if it is not set or blank.
     *
     * @throws CommandException if its line in {@code .env} is invalid
     */
    public Optional<String> get(String name) {
        return raw(name).filter(value -> !value.isBlank());
    }

    /**
     * The value of a variable that the data names after {@code !ENV}; null if it is not set.
     *
     * @throws CommandException if its line in {@code .env} is invalid, or if other programs would read it differently
     */
    public @Nullable String secret(String name) {
        if (environment.containsKey(name)) {
            return environment.get(name);
        }
        DotEnvValue value = dotEnv.value(name, false).orElse(null);
        if (value == null) {
            return null;
        }
        String text = value.text();
        Optional<Problem> doubt = value.doubt(this::isSet);
        if (doubt.isPresent()) {
            throw CommandException.usage(
                    doubt.get().message() + "; " + doubt.get().hint(), null); // the library shows only the message
        }
        return text;
    }

    /** The value of {@code name}, which may be blank; empty if it is not set. */
    Optional<String> raw(String name) {
        return environment.containsKey(name) || !OF_WORKSPACE.contains(name)
                ? Optional.ofNullable(environment.get(name))
                : dotEnv.value(name, true).map(this::use);
    }

    /** suil's own settings are used as they are written, also if other programs would read them differently. */
    private String use(DotEnvValue value) {
        String text = value.text();
        if (warned.add(value.name())) {
            value.doubt(this::isSet).ifPresent(warnings);
        }
        return text;
    }

    private boolean isSet(String name) {
        return environment.containsKey(name) || !dotEnv.names(name::equals).isEmpty();
    }

    /**
     * The age private keys in SUIL_AGE_KEY and in the file SUIL_AGE_KEY_FILE. Each string contains one or more keys.
     */
    public List<String> ageKeys() {
        List<String> keys = new ArrayList<>();
        get("SUIL_AGE_KEY").ifPresent(keys::add);
        get("SUIL_AGE_KEY_FILE").ifPresent(name -> keys.add(text(file("SUIL_AGE_KEY_FILE", name))));
        return List.copyOf(keys);
    }

    /** The folder for files that suil can recreate: compiled modules, and clones of modules. */
    public Path cache() {
        Optional<String> own = get("SUIL_CACHE_DIR");
        if (own.isPresent()) {
            return file("SUIL_CACHE_DIR", own.get());
        }
        return get("XDG_CACHE_HOME")
                .map(Path::of)
                .filter(Path::isAbsolute)
                .orElseGet(() -> home().resolve(".cache"))
                .resolve("suil");
    }

    /** How many NixOS hosts Nix evaluates at once; 0 if SUIL_NIX_WORKERS is not set. */
    public int nixWorkers() {
        Optional<String> text = get("SUIL_NIX_WORKERS");
        if (text.isPresent() && !text.get().matches("[1-9][0-9]{0,3}")) {
            throw CommandException.usage(Messages.text("Settings.invalidNixWorkers", text.get()), null);
        }
        return text.map(Integer::parseInt).orElse(0);
    }

    /** Whether text for a terminal may be coloured. */
    public boolean colours() {
        return get("NO_COLOR").isEmpty() && !get("SUIL_LOG_COLOR").orElse("").equalsIgnoreCase("false") && paints();
    }

    /** Whether the terminal, if there is one, can move its cursor. */
    public boolean paints() {
        return !get("TERM").orElse("").equals("dumb");
    }

    private Path home() {
        return Path.of(get("HOME").orElseGet(() -> System.getProperty("user.home")));
    }

    /** The path in a setting. Expands {@code ~/}, because no shell does that for {@code .env}. */
    private Path file(String setting, String name) {
        Path start = environment.containsKey(setting) ? directory : workspace;
        return name.startsWith("~/") ? home().resolve(name.substring(2)) : start.resolve(name);
    }

    private static String text(Path file) {
        try {
            return TextFiles.read(file);
        } catch (TextFiles.NotUtf8Exception e) {
            throw CommandException.usage(Messages.text("Settings.unreadableKeyFile", file), e.getMessage());
        } catch (IOException e) {
            throw CommandException.usage(
                    Messages.text("Settings.unreadableKeyFile", file), Messages.text("Settings.keyFormatHint"));
        }
    }
}
