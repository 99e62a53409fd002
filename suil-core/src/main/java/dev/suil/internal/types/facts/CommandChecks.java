package dev.suil.internal.types.facts;

import dev.suil.resource.Command;
import dev.suil.resource.Fact;
import dev.suil.resource.Sh;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Answers yes-or-no questions, such as the conditions of a command resource. The output of a command is discarded, and
 * its standard input is empty.
 */
public final class CommandChecks extends PerKeySource<CommandCheck, Boolean> {

    public static final CommandChecks INSTANCE = new CommandChecks();

    /** Calls of {@code test} with plain words. They cannot change or end the shell, so they need none of their own. */
    private static final Pattern ONLY_TESTS = Pattern.compile("test(?: (?:[-!=\\w/.]++|(?:&&|\\|\\|) test))++");

    private CommandChecks() {
        super("command");
    }

    /** Asks if {@code path} exists. */
    public static Fact<CommandCheck, Boolean> exists(String path) {
        return new Fact<>(INSTANCE, new CommandCheck.Exists(path));
    }

    /** Asks if a shell condition is true; {@code question} describes it for the user. */
    public static Fact<CommandCheck, Boolean> holds(String question, String condition) {
        return new Fact<>(INSTANCE, new CommandCheck.Holds(question, condition));
    }

    /** Asks if {@code command}, run as root, exits with status 0. */
    public static Fact<CommandCheck, Boolean> succeeds(Command command) {
        return new Fact<>(INSTANCE, new CommandCheck.Succeeds(command, null));
    }

    @Override
    public String script(List<CommandCheck> keys) {
        boolean users = keys.stream().anyMatch(key -> key instanceof CommandCheck.Succeeds of && of.user() != null);
        StringBuilder script = new StringBuilder(users ? OtherUsers.AS + """
                suil_check() { if id -u "$1"; then suil_as "$@"; else sh -c "$2"; fi; }
                """ : "");
        for (CommandCheck key : keys) {
            script.append("if ").append(test(key)).append("; then echo yes; else echo no; fi\n");
        }
        return script.toString();
    }

    @Override
    protected Boolean read(AnswerReader answer, CommandCheck key) {
        return answer.isYes();
    }

    @Override
    public boolean dependsOnAnything() {
        return true;
    }

    private static String test(CommandCheck check) {
        if (check instanceof CommandCheck.Exists exists) {
            return "[ -e " + Sh.quote(exists.path()) + " ]";
        } else if (check instanceof CommandCheck.Holds holds) {
            return "{ " + holds.condition() + "; } </dev/null >/dev/null 2>&1";
        }
        CommandCheck.Succeeds succeeds = (CommandCheck.Succeeds) check;
        String line = succeeds.command().line();
        boolean plain = succeeds.folder() == null
                && succeeds.environment().isEmpty()
                && succeeds.command().shell()
                && ONLY_TESTS.matcher(line).matches();
        String command = plain ? "{ " + line + "; }" : succeeds.script();
        return (succeeds.user() == null
                        ? command
                        : "suil_check " + Sh.quote(succeeds.user()) + " " + Sh.quote("cd /\n" + command))
                + " </dev/null >/dev/null 2>&1";
    }
}
