package dev.suil;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.suil.internal.support.problem.OwnCode;
import dev.suil.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Thrown if the data of a workspace is invalid. Contains all problems that were found, not only the first. Its cause is
 * the first {@link Problem#cause}.
 */
public final class SuilException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final List<Problem> problems;

    public SuilException(List<Problem> problems) {
        super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
        Optional.ofNullable(OwnCode.firstCause(problems)).ifPresent(this::initCause);
    }

    /** @throws SuilException if {@code problems} is not empty */
    public static void throwIfAny(List<Problem> problems) {
        if (!problems.isEmpty()) {
            throw new SuilException(problems);
        }
    }

    @JsonProperty
    public List<Problem> problems() {
        return problems;
    }
}
