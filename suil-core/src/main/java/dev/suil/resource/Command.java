package dev.suil.resource;

import dev.suil.internal.support.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A command: either one string for {@code sh -c}, or a program with its arguments, which runs without a shell. */
public record Command(List<String> words, boolean shell) {
    /** The maximum length in bytes, including quotes. Linux limits each program argument to 128 KiB. */
    private static final int LONGEST = 100_000;

    public Command {
        words = List.copyOf(words);
        // No character takes more than four bytes, even in quotes.
        int most = words.stream().mapToInt(word -> 4 * word.length() + 3).sum() + 30;
        if (most > LONGEST && isolated(words, shell).getBytes(StandardCharsets.UTF_8).length > LONGEST) {
            throw new ResourceType.BadResource(Messages.text("Command.tooLong", LONGEST));
        }
    }

    /**
     * Returns shell code that runs the command in a separate shell. This way, a syntax error cannot affect the
     * surrounding script, and a program name never resolves to a shell builtin.
     */
    public String isolated() {
        return isolated(words, shell);
    }

    private static String isolated(List<String> words, boolean shell) {
        return shell ? "sh -c " + Sh.quote(words.get(0)) : "sh -c 'exec \"$@\"' sh " + Sh.words(words);
    }

    /** The command as a line of a shell script. */
    public String line() {
        return shell ? words.get(0) : Sh.words(words);
    }
}
