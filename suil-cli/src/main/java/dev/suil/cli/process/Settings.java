package dev.suil.cli.process;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.support.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** suil's settings, from the environment and some variables in the workspace's {@code .env}. The environment wins. */
public final class Settings {

    /**
     * The variables that {@code .env} can set. Other people may have written the file, so it cannot set programs or
     * folders.
     */
    private static final Set<String> OF_WORKSPACE =
            Set.of("SUIL_AGE_KEY", "SUIL_AGE_KEY_FILE", "SUIL_AGE_RECIPIENT", "SUIL_SUDO_PASSWORD", "SUIL_LOG_COLOR");

    private final Map<String, String> values;
    private final Path workspace;
    private final Set<String> ofEnvironment;
    private final Path directory;

    private Settings(Map<String, String> values, Path workspace, Set<String> ofEnvironment, Path directory) {
        this.values = values;
        this.workspace = workspace;
        this.ofEnvironment = ofEnvironment;
        this.directory = directory;
    }

    /**
     * Reads the settings. {@code .env} is optional.
     *
     * @param directory the base for relative paths in {@code env}; those in {@code .env} are relative to the workspace
     * @throws CommandException if {@code .env} cannot be read, has an invalid line, or sets a suil variable that is not
     *     allowed there
     */
    public static Settings read(Map<String, String> env, Path workspace, Path directory) {
        Map<String, String> values = new HashMap<>();
        DotEnv.read(workspace.resolve(".env")).forEach((name, value) -> {
            if (OF_WORKSPACE.contains(name)) {
                values.put(name, value);
            } else if (name.startsWith("SUIL_") && !env.containsKey(name)) {
                throw CommandException.usage(
                        Messages.text("Settings.envCannotSet", name), Messages.text("Settings.environmentHint"));
            }
        });
        values.putAll(env);
        return new Settings(Map.copyOf(values), workspace, env.keySet(), directory);
    }

    /** The value of {@code name}; empty if it is not set or blank. */
    public Optional<String> get(String name) {
        return Optional.ofNullable(values.get(name)).filter(value -> !value.isBlank());
    }

    /** The value of a variable that the data names after {@code !ENV}; null if it is not set. */
    public @Nullable String secret(String name) {
        return ofEnvironment.contains(name)
                ? values.get(name)
                : DotEnv.secret(workspace.resolve(".env"), name).orElse(null);
    }

    /** The value of {@code name}, which may be blank; empty if it is not set. */
    Optional<String> raw(String name) {
        return Optional.ofNullable(values.get(name));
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
        Path start = ofEnvironment.contains(setting) ? directory : workspace;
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
