package dev.suil.internal.types.facts;

import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Command;
import dev.suil.resource.Sh;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A yes-or-no question about a node. */
public sealed interface CommandCheck {

    /** Asks if an absolute path exists. Links are followed. */
    record Exists(String path) implements CommandCheck, PathKey {
        @Override
        public String toString() {
            return Messages.text("CommandCheck.exists", path);
        }
    }

    /**
     * Asks if a shell condition is true. It runs in the shell that reads all facts. This saves a process, but the
     * condition must not exit that shell.
     *
     * @param question describes the condition for the user
     */
    record Holds(String question, String condition) implements CommandCheck {
        @Override
        public String toString() {
            return question;
        }
    }

    /**
     * Asks if a command exits with status 0.
     *
     * @param user runs the command; null for root. If the user does not exist, root runs it
     * @param folder where it runs, or in {@code /} while that is missing; null for any folder
     * @param environment its additional variables, which must not be secret
     */
    record Succeeds(
            Command command,
            @Nullable String user,
            @Nullable String folder,
            Map<String, String> environment) implements CommandCheck {

        public Succeeds(Command command, @Nullable String user) {
            this(command, user, null, Map.of());
        }

        /** Shell code that runs the command as the current user, and leaves the shell where it is. */
        public String script() {
            String start = (folder == null ? "" : "cd " + Sh.quote(folder) + " 2>/dev/null || cd /; ")
                    + new TreeMap<>(environment)
                            .entrySet().stream()
                                    .map(one -> "export " + one.getKey() + "=" + Sh.quote(one.getValue()) + "; ")
                                    .collect(Collectors.joining());
            return start.isEmpty()
                    ? SeparateShell.of("", command)
                    : "(" + start + SeparateShell.of("exec ", command) + ")";
        }

        @Override
        public String toString() {
            String line = String.join(" ", command.words());
            return user == null
                    ? Messages.text("CommandCheck.succeeds", line)
                    : Messages.text("CommandCheck.succeedsAs", line, user);
        }
    }
}
