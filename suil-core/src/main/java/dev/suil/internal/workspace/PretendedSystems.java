package dev.suil.internal.workspace;

import dev.suil.OsFacts;
import dev.suil.internal.support.data.Glob;
import dev.suil.internal.support.problem.Rejections;
import dev.suil.internal.support.problem.Suggest;
import dev.suil.internal.support.text.Messages;
import dev.suil.problem.Problem;
import dev.suil.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operating systems that a program has set with {@code WorkspaceOptions.withOs}, to see what they would change.
 *
 * @param rules in the order of the calls; the last one that matches a node wins
 */
public record PretendedSystems(List<Rule> rules) {

    public static final PretendedSystems NONE = new PretendedSystems(List.of());

    public record Rule(String pattern, Glob nodes, OsFacts os) {}

    public PretendedSystems with(String pattern, OsFacts os) {
        return new PretendedSystems(Stream.concat(rules.stream(), Stream.of(new Rule(pattern, Glob.of(pattern), os)))
                .toList());
    }

    /** The OS to use for {@code node}, whose real one is {@code real}. A new OS runs on the same processor. */
    public @Nullable OsFacts of(String node, @Nullable OsFacts real) {
        for (int i = rules.size() - 1; i >= 0; i--) {
            if (rules.get(i).nodes().matches(node)) {
                OsFacts os = rules.get(i).os();
                return real == null
                        ? os
                        : new OsFacts(os.family(), os.release(), os.distribution(), os.codename(), real.arch());
            }
        }
        return real;
    }

    /** An error for each pattern that matches none of the {@code nodes}. They are listed only if there is a pattern. */
    public List<Problem> unmatched(Supplier<List<String>> nodes) {
        List<Problem> problems = new ArrayList<>();
        for (Rule rule : rules) {
            if (nodes.get().stream().noneMatch(rule.nodes()::matches)) {
                problems.add(Problem.of(
                                ProblemCode.SELECTOR_NOTHING,
                                null,
                                Messages.text("PretendedSystems.noNode", rule.pattern()))
                        .withHint(Suggest.hint(rule.pattern(), nodes.get())));
            }
        }
        return problems;
    }

    /** Refuses work on real hosts, which would get the data of an OS that they do not have. */
    public void requireNone() {
        if (!rules.isEmpty()) {
            throw Rejections.usage(
                    Messages.text("PretendedSystems.realHosts", rules.get(0).pattern()),
                    Messages.text("PretendedSystems.realHostsHint"));
        }
    }
}
