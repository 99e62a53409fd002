package dev.suil.internal.types.edit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.suil.internal.host.LinuxTools;
import dev.suil.internal.types.LocalNode;
import dev.suil.internal.types.Nodes;
import dev.suil.resource.Operation;
import dev.suil.resource.ResourceType.BadResource;
import dev.suil.resource.Sh;
import dev.suil.testing.Tier;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.Tuple;

/** suil and {@code sed} replace the same text, whatever the expression. */
@Tag(Tier.VERIFY)
class SubstitutionTest {

    /** One run of {@code sed} tries many expressions, each on its own lines. */
    record Case(String match, String text, List<String> lines) {}

    @Property(tries = 5, edgeCases = EdgeCasesMode.NONE)
    void hostAndJavaReplaceTheSameText(@ForAll("cases") List<Case> cases) {
        check(cases, one -> "s/" + one.match() + "/" + one.text() + "/g\n", Substitution::all);
    }

    @Property(tries = 5, edgeCases = EdgeCasesMode.NONE)
    void hostAndJavaFindTheSameFirstMatch(@ForAll("cases") List<Case> cases) {
        check(
                cases,
                one -> "s/" + one.match() + "/\\\n" + one.text() + "\\\n/\ns/^.*\\n(.*)\\n.*$/\\1/\n",
                Substitution::first);
    }

    private static void check(
            List<Case> cases, Function<Case, String> commands, BiFunction<Substitution, String, String> predicted) {
        StringBuilder program = new StringBuilder();
        StringBuilder input = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        int line = 0;
        for (Case one : cases) {
            program.append(line + 1)
                    .append(',')
                    .append(line += one.lines().size())
                    .append("{\n");
            program.append(commands.apply(one)).append("}\n");
            for (String text : one.lines()) {
                input.append(text).append('\n');
                expected.append(predicted.apply(new Substitution(one.match(), one.text()), text))
                        .append('\n');
            }
        }
        Operation replace = Operation.of("replace", "sed -E " + Sh.quote(program.toString()))
                .withInput(input.toString().getBytes(ISO_8859_1));
        for (LocalNode node : Nodes.nodes().toList()) {
            LocalNode.Output output = node.run(replace);
            assertThat(new String(output.out(), ISO_8859_1))
                    .as(node + output.err())
                    .isEqualTo(expected.toString());
        }
    }

    @Provide
    Arbitrary<List<Case>> cases() {
        assumeTrue(LinuxTools.canApply(), "needs Linux with flock");
        Arbitrary<String> lines = Arbitraries.strings().withChars("abc").ofMaxLength(6);
        return Combinators.combine(
                        Arbitraries.of("", "", "^"),
                        expressions(1), // sed is very slow with deeper nesting
                        Arbitraries.of("", "", "$"),
                        lines.list().ofSize(20))
                .as((start, middle, end, texts) -> new Case(start + middle + end, text(start + middle + end), texts))
                .list()
                .ofSize(200);
    }

    private static String text(String match) {
        try {
            return new Substitution(match, "<\\1>").usesGroups() ? "<\\1>" : "<x>";
        } catch (BadResource e) {
            return "<x>";
        }
    }

    private static Arbitrary<String> expressions(int depth) {
        Arbitrary<String> atom = Arbitraries.of("a", "b", ".", "[ab]", "[^a]");
        if (depth > 0) {
            Arbitrary<String> group = expressions(depth - 1).map(inside -> "(" + inside + ")");
            atom = Arbitraries.frequencyOf(Tuple.of(2, atom), Tuple.of(1, group));
        }
        return Combinators.combine(atom, Arbitraries.of("", "", "", "?", "*", "+", "{1,2}"))
                .as(String::concat)
                .list()
                .ofMinSize(1)
                .ofMaxSize(3)
                .map(parts -> String.join("", parts))
                .list()
                .ofMinSize(1)
                .ofMaxSize(2)
                .map(alternatives -> String.join("|", alternatives));
    }
}
