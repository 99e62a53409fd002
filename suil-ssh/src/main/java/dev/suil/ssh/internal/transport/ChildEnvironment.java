package dev.suil.ssh.internal.transport;

import dev.suil.Run;
import dev.suil.internal.secret.EnvironmentSecret;
import dev.suil.internal.secret.Secrets;
import dev.suil.internal.workspace.CommonFile;
import dev.suil.internal.workspace.secrets.SecretFiles;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The environment of the programs that suil starts on this machine. The process has one environment for all of its
 * workspaces, so a variable that one of them uses as a secret is hidden for all. Thread-safe.
 */
public final class ChildEnvironment {

    /** Programs do not work without these, and they hold no secret. */
    private static final Set<String> ESSENTIAL = Set.of("PATH", "HOME");

    private static final Pattern TAG = Pattern.compile("!ENV\\s+[\"']?(\\w+)");

    private static final Set<String> HIDDEN = new HashSet<>();

    /** Most commands start no program, so a workspace is searched only when the first one does. */
    private static final Set<Path> UNSEARCHED = new HashSet<>();

    private ChildEnvironment() {}

    /** Hides the variables that the files of {@code workspace} name after {@code !ENV}, for whichever node. */
    public static synchronized void hideSecretsOf(Path workspace) {
        if (CommonFile.existsIn(workspace)) {
            UNSEARCHED.add(workspace);
        }
    }

    /** Hides the variables that the overrides of {@code run} name. */
    public static synchronized void hideSecretsOf(Run run) {
        run.overrides().forEach(set -> TAG.matcher(set).results().forEach(found -> HIDDEN.add(found.group(1))));
    }

    /** Hides the variables of these secrets, which may come from a program's own layers. */
    public static synchronized void hide(Collection<Secrets.Use> secrets) {
        secrets.stream()
                .flatMap(use -> use.secret().parts().stream())
                .forEach(part -> EnvironmentSecret.name(part).ifPresent(HIDDEN::add));
    }

    /** Removes the variables that hold secrets from a program's environment. */
    public static synchronized void clean(Map<String, String> environment) {
        UNSEARCHED.forEach(workspace -> HIDDEN.addAll(SecretFiles.variables(workspace)));
        UNSEARCHED.clear();
        environment
                .keySet()
                .removeIf(name -> name.startsWith("SUIL_AGE_KEY")
                        || name.equals("SUIL_SUDO_PASSWORD")
                        || (HIDDEN.contains(name) && !ESSENTIAL.contains(name)));
    }
}
