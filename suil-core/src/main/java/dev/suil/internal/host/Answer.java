package dev.suil.internal.host;

import dev.suil.internal.support.problem.FactException;
import dev.suil.internal.support.text.Messages;
import dev.suil.resource.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The result of running a {@link Section}.
 *
 * @param status its exit status
 * @param output its standard output, byte for byte
 */
public record Answer(Section section, int status, Bytes output) {

    /** The maximum size of {@link #text} in bytes. Split into lines, the text needs several times that memory. */
    private static final int LONGEST = 2 << 20;

    /**
     * The output as a string, for a section that prints little.
     *
     * @throws FactException if the output is longer than any honest host sends
     */
    public String text() {
        if (output.size() > LONGEST) {
            throw new FactException(Messages.text("Answer.tooLarge", LONGEST >> 20, section.name()));
        }
        return new String(output.toArray(), StandardCharsets.UTF_8);
    }
}
