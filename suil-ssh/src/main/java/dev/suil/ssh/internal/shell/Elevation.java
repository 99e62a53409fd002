package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import dev.suil.internal.workspace.Deployment;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The privilege escalation settings for commands.
 *
 * @param sudo whether they run through sudo, or through doas if there is no sudo
 * @param user the user that runs them; null for root
 * @param password the password for sudo or doas; null if there is none
 * @param nextLogin the user of later runs, which commands get in {@code SUIL_LOGIN}; null except in a bootstrap
 */
public record Elevation(
        boolean sudo,
        @Nullable String user,
        @Nullable String password,
        @Nullable String nextLogin) {

    private static final String PLAIN_NAME = "[A-Za-z0-9_][A-Za-z0-9_.@-]*";

    /** Rejects a user name that a shell could read as more than one word. */
    public Elevation {
        if (user != null && !user.matches(PLAIN_NAME)) {
            throw new IllegalArgumentException(Messages.text("Elevation.invalidSudoUser", user));
        }
    }

    public Elevation(boolean sudo, @Nullable String user, @Nullable String password) {
        this(sudo, user, password, null);
    }

    public Elevation withoutPassword() {
        return new Elevation(sudo, user, null, nextLogin);
    }

    /** Returns a copy that tells commands the user of later runs. */
    public Elevation before(String login) {
        return new Elevation(sudo, user, password, login);
    }

    /**
     * Creates an instance from the settings in {@code deployment}.
     *
     * @param loginUser the user that the connection logged in as
     */
    public static Elevation of(Deployment deployment, String loginUser, @Nullable String password) {
        boolean sudo = switch (deployment.sudo()) {
            case ALWAYS -> true;
            case NEVER -> false;
            case AUTO -> !loginUser.equals("root");
        };
        return new Elevation(sudo, deployment.sudoUser(), password);
    }

    /**
     * Returns the command prefix that elevates privileges. It works in every login shell.
     *
     * @param terminal whether to create a terminal on the node for sudo or doas. The command's input and output do not
     *     go through it
     */
    String prefix(Mark prompt, boolean terminal) {
        // sudo clears the environment, so the variable becomes part of the command.
        String announce = nextLogin == null || !nextLogin.matches(PLAIN_NAME)
                ? ""
                : "set -- \"$1\" \"$2\" \"export SUIL_LOGIN=" + nextLogin + "; $3\"; ";
        if (!sudo) {
            return announce.isEmpty() ? "" : "/bin/sh -c '" + announce + "exec \"$@\"' suil ";
        }
        String to = user == null ? "" : " -u " + user;
        String asSudo = "sudo " + (password == null ? "-n" : "-S -p " + prompt.text()) + to;
        // Force English messages, because Refusal matches on their text.
        return "/bin/sh -c 'LC_ALL=C; export LC_ALL; " + announce
                + (terminal ? inTerminal(asSudo, "doas" + to) : inPlace(asSudo, "doas -n" + to))
                + "' suil ";
    }

    private static String inPlace(String asSudo, String asDoas) {
        return "command -v sudo >/dev/null && exec " + asSudo + " -- \"$@\"; exec " + asDoas + " -- \"$@\"";
    }

    /**
     * sudo reads the password from standard input. doas reads it from the terminal, so one line of input is forwarded
     * there.
     */
    private static String inTerminal(String asSudo, String asDoas) {
        String rest = " -- /bin/sh -c \\\"\\$suil_command\\\" <&3 >&4 2>&5 3<&- 4>&- 5>&-\" /dev/null";
        return "SHELL=/bin/sh; suil_command=$3; export SHELL suil_command; exec 3<&0 4>&1 5>&2; "
                + "command -v sudo >/dev/null && exec script -qc \"exec " + asSudo + rest + " </dev/null >/dev/null; "
                + "{ IFS= read -r line; printf \"%s\\n\" \"$line\"; } | exec script -qc \"exec " + asDoas + rest
                + " >&2";
    }

    /** Whether sudo or doas refused only because it had no terminal, so that a retry with a terminal may work. */
    boolean wantsTerminal(String output) {
        return output.contains("must have a tty")
                || (password != null && output.contains("doas: Auth") && output.contains("required"));
    }

    /** Matches the password prompts of sudo and doas. */
    static Pattern prompts(Mark prompt) {
        return Pattern.compile(prompt.text() + "|\\rdoas \\([^()\\n]*\\) password: ");
    }

    @Override
    public String toString() {
        return sudo ? "sudo" : "none";
    }
}
