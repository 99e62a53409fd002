package dev.suil.internal.support.problem;

import dev.suil.SuilException;
import dev.suil.data.Origin;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns an exception from a program's own code into a problem that keeps it, and names the item and the frame. */
public final class OwnCode {

    private static final String SUIL = SuilException.class.getPackageName() + ".";

    /** Java, and the libraries that suil calls. */
    private static final Pattern LIBRARY = Pattern.compile("(javax?|jdk|sun|net.thisptr"
            + "|com.(sun|fasterxml|networknt|exceptionfactory)|org.(apache.sshd|snakeyaml|bouncycastle))\\.");

    /** A chain of causes can be a circle. */
    private static final int MOST_CAUSES = 20;

    private OwnCode() {}

    /**
     * Returns the result of {@code code}, which may reach the program's code.
     *
     * @param confidential whether the code has secrets, so that no message of it may be shown
     * @throws SuilException if the program's code has {@linkplain #threw thrown}
     */
    public static <T extends @Nullable Object> T call(
            Supplier<?> item, @Nullable Origin place, boolean confidential, Supplier<T> code) {
        try {
            return code.get();
        } catch (Exception | Error e) { // other JVM languages do not declare checked exceptions
            if (!threw(e)) {
                throw e;
            }
            throw new SuilException(List.of(ofItem(item.get(), place, confidential, e)));
        }
    }

    /** For code whose exceptions propagate to the caller as they are. A suppressed exception then names the item. */
    public static RuntimeException noting(String item, RuntimeException thrown) {
        if (!isOfSuil(thrown) && thrown.getSuppressed().length == 0) {
            String note = Messages.text("OwnCode.calledFor", item) + at(thrown);
            thrown.addSuppressed(Rejections.failed(note, null));
        }
        return thrown;
    }

    /** Whether the program's code has failed. With suil's own exceptions it only reports something. */
    public static boolean threw(Throwable thrown) {
        return !isOfSuil(thrown)
                && !(thrown instanceof OutOfMemoryError)
                && frame(thrown).isPresent();
    }

    private static boolean isOfSuil(Throwable thrown) {
        return thrown.getClass().getName().startsWith(SUIL);
    }

    public static Problem ofItem(Object item, @Nullable Origin place, boolean confidential, Throwable thrown) {
        return problem(Messages.text("OwnCode.ofItem", item), place, confidential, thrown);
    }

    /** @param code what has failed, as the subject of a sentence */
    public static Problem problem(String code, @Nullable Origin place, boolean confidential, Throwable thrown) {
        String reason = thrown.getClass().getSimpleName()
                + (confidential || thrown.getMessage() == null ? "" : ": " + thrown.getMessage());
        return Problem.of(ProblemCode.MODULE_CODE, place, Messages.text("OwnCode.failed", code, reason) + at(thrown))
                .withHint(confidential ? Messages.text("OwnCode.hiddenMessage") : null)
                .withCause(confidential ? withoutMessages(thrown) : thrown);
    }

    /** The first cause that one of {@code problems} has; null for none. */
    public static @Nullable Throwable firstCause(List<Problem> problems) {
        return problems.stream()
                .flatMap(problem -> problem.cause().stream())
                .findFirst()
                .orElse(null);
    }

    /** The end of a message that names the first frame outside suil; empty if there is none. */
    public static String at(Throwable thrown) {
        return frame(thrown)
                .map(at -> new StackTraceElement(
                        at.getClassName(), at.getMethodName(), at.getFileName(), at.getLineNumber()))
                .map(at -> Messages.text("OwnCode.at", at))
                .orElse("");
    }

    /** The code that has called suil does not count. An overflowed stack is cut off before suil's frames. */
    private static Optional<StackTraceElement> frame(Throwable thrown) {
        StackTraceElement first = null;
        for (StackTraceElement frame : thrown.getStackTrace()) {
            boolean suil = frame.getClassName().startsWith(SUIL);
            if (first != null && (suil || thrown instanceof StackOverflowError)) {
                return Optional.of(first);
            } else if (first == null
                    && !suil
                    && !LIBRARY.matcher(frame.getClassName()).lookingAt()) {
                first = frame;
            }
        }
        return Optional.empty();
    }

    /** Returns {@code thrown}, or a copy {@link #withoutMessages} if {@code redact} finds a secret in it. */
    public static @Nullable Throwable masked(@Nullable Throwable thrown, UnaryOperator<String> redact) {
        if (thrown == null) {
            return null;
        }
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return redact.apply(trace.toString()).equals(trace.toString()) ? thrown : withoutMessages(thrown);
    }

    /** A copy with only the class names and the stack traces of {@code thrown} and its causes. */
    public static Throwable withoutMessages(Throwable thrown) {
        List<Throwable> copies = Stream.iterate(thrown, one -> one != null, Throwable::getCause)
                .limit(MOST_CAUSES)
                .map(one -> {
                    Throwable copy = new Throwable(one.getClass().getName());
                    copy.setStackTrace(one.getStackTrace());
                    return copy;
                })
                .toList();
        for (int i = 1; i < copies.size(); i++) {
            copies.get(i - 1).initCause(copies.get(i));
        }
        return copies.get(0);
    }
}
