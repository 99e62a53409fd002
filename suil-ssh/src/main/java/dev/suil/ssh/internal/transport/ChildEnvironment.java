package dev.suil.ssh.internal.transport;

import dev.suil.Run;
import dev.suil.data.Secret;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.SecretValue;
import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.secrets.SecretFiles;
import dev.suil.ssh.TransportException;
import dev.suil.ssh.internal.transport.TransportFailure.Kind;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps secrets from the programs that suil starts on this machine: its own, and the variables that one workspace and run
 * name after {@code !ENV}. Thread-safe.
 */
public final class ChildEnvironment {

    /** Programs do not work without these, and they hold no secret. */
    private static final Set<String> ESSENTIAL = Set.of("PATH", "HOME");

    private static final Pattern TAG = Pattern.compile("!ENV\\s+[\"']?(\\w+)");

    private final Set<String> hidden = new TreeSet<>();

    /** The hidden variables that a program would have had. */
    private final Set<String> withheld = new TreeSet<>();

    /** Most commands start no program, so the workspace is searched only when the first one does. */
    private @Nullable Path unsearched;

    private ChildEnvironment(@Nullable Path workspace) {
        this.unsearched = workspace;
    }

    /** Hides only suil's own secrets. */
    public static ChildEnvironment withoutWorkspace() {
        return new ChildEnvironment(null);
    }

    /** Also hides the variables that the files of {@code workspace} name, for whichever node. */
    public static ChildEnvironment of(Path workspace) {
        return new ChildEnvironment(workspace);
    }

    /** Also hides the variables that the overrides of {@code run} name. */
    public static ChildEnvironment of(Path workspace, Run run) {
        ChildEnvironment children = of(workspace);
        children.hideNames(run.overrides().stream()
                .flatMap(set -> TAG.matcher(set).results().map(found -> found.group(1))));
        return children;
    }

    /** Hides the variables of these secrets, which may come from a program's own layers. */
    public void hide(Stream<Secret> secrets) {
        hideNames(secrets.flatMap(secret -> SecretValue.parts(secret).stream())
                .flatMap(part -> EnvironmentSecret.name(part).stream()));
    }

    private synchronized void hideNames(Stream<String> names) {
        names.filter(name -> !ESSENTIAL.contains(name)).forEach(hidden::add);
    }

    /** Removes the variables that hold secrets from a program's environment. */
    public synchronized void clean(Map<String, String> environment) {
        if (unsearched != null && CommonFile.existsIn(unsearched)) {
            hideNames(SecretFiles.variables(unsearched).stream());
        }
        unsearched = null;
        environment.keySet().removeIf(name -> name.startsWith("SUIL_AGE_KEY") || name.equals("SUIL_SUDO_PASSWORD"));
        hidden.stream().filter(environment::containsKey).forEach(withheld::add);
        environment.keySet().removeAll(hidden);
    }

    /** For the error of a program that has failed; empty if it has lost no variable of the workspace. */
    public synchronized Optional<String> note() {
        return withheld.isEmpty()
                ? Optional.empty()
                : Optional.of(Messages.text("ChildEnvironment.withheld", String.join(", ", withheld)));
    }

    /** Returns {@code text} with the {@link #note}. */
    public String withNote(String text) {
        return note().map(note -> text.isEmpty() ? note : text + " (" + note + ")")
                .orElse(text);
    }

    /** Returns the failure of a program, with the {@link #note} in its hint. */
    public TransportException withNote(TransportException failure) {
        if (note().filter(note -> !failure.hint().contains(note)).isEmpty()) {
            return failure;
        }
        TransportException noted = new TransportFailure(
                Kind.of(failure), String.valueOf(failure.getMessage()), withNote(failure.hint()), failure.getCause());
        Stream.of(failure.getSuppressed()).forEach(noted::addSuppressed);
        return noted;
    }
}
