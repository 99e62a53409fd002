package dev.suil.ssh.internal.shell;

import dev.suil.internal.support.text.Messages;
import java.io.IOException;

/** Thrown if a host's response is invalid. The message completes the sentence "the host answered with ...". */
final class BadAnswerException extends IOException {

    private static final long serialVersionUID = 1L;

    BadAnswerException(String what) {
        super(what);
    }

    /** Creates the exception for a response that exceeds the size limit. */
    static BadAnswerException endless() {
        return larger(Frames.ANSWER);
    }

    static BadAnswerException larger(long limit) {
        return new BadAnswerException(Messages.text("BadAnswerException.tooLarge", limit >> 20));
    }

    /** For a response that a larger heap might hold. */
    static BadAnswerException aboveHeap(long limit) {
        return new BadAnswerException(Messages.text("BadAnswerException.aboveHeap", limit >> 20));
    }
}
