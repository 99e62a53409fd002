package dev.suil.cli.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.process.ExitCode;
import dev.suil.cli.releases.BuiltSuil;
import dev.suil.cli.releases.Differences;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.cli.testing.SuilCommand.Result;
import dev.suil.internal.workspace.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A {@link FollowedPage} that the old side follows, and then the new side, in the same folder and on the same hosts. Only
 * the old side must exit as the page says. A plain suil command runs with {@code --json}. There are two more blocks:
 * the old side runs {@code console old} both times, and root runs {@code console root} on the first host.
 */
public record ReplayedPage(String text) {

    /** The hosts of a page. */
    public interface Hosts {
        /** Gives them a clean disk. */
        void reset() throws IOException;

        String asRoot(String line) throws IOException;

        /** What has happened on them since the last call. */
        Seen look() throws IOException;
    }

    /**
     * @param changes the lines of the state that came, after a {@code +}, and those that went, after a {@code -}
     * @param timeline commands, restarts and written files, in order
     */
    public record Seen(Set<String> changes, List<String> timeline) {
        static final Seen NOTHING = new Seen(Set.of(), List.of());
    }

    /** @param answer what a host or a template has printed */
    private record Step(String line, Result result, String answer, Seen seen) {}

    /** Leaves out the blocks that need hosts. */
    void compareWithoutHosts(Path folder, Differences differences) throws IOException {
        compare(folder, null, differences);
    }

    /** @param folder is emptied */
    public void compare(Path folder, Hosts hosts, Differences differences) throws IOException {
        List<Step> byOld = follow(BuiltSuil.oldSide(), folder, hosts, List.of());
        assertThat(byOld).as("commands").isNotEmpty();
        List<Step> byNew = follow(BuiltSuil.newSide(), folder, hosts, byOld);
        for (int i = 0; i < byNew.size(); i++) {
            Step before = byOld.get(i);
            Step now = byNew.get(i);
            String command = "command %d, %s".formatted(i + 1, now.line());
            if (differences.compare(command, before.result(), now.result())) {
                differences.compareText(command, before.answer(), now.answer());
                differences.compareHosts(
                        command, before.seen().changes(), now.seen().changes());
                differences.compareTimelines(
                        command, before.seen().timeline(), now.seen().timeline());
            }
        }
    }

    /** It ends at the first exit code that differs from {@code earlier}, because the rest would only repeat that. */
    private List<Step> follow(BuiltSuil side, Path folder, Hosts hosts, List<Step> earlier) throws IOException {
        FileTrees.delete(folder);
        SuilCommand suil = SuilCommand.in(Files.createDirectories(folder.resolve("workspace")), folder);
        if (hosts != null) {
            hosts.reset();
        }
        List<Step> steps = new ArrayList<>();
        for (CodeBlock block : CodeBlock.in(text)) {
            if (block.isFile()) {
                FollowedPage.write(suil.folder(), block);
            } else if (block.isConsole() && (hosts != null || block.argument().isEmpty())) {
                for (String example : block.code().split("(?m)^\\$ ", -1)) {
                    if (example.isEmpty()) {
                        continue;
                    }
                    String line = example.substring(0, example.indexOf('\n'));
                    Step step = switch (block.argument()) {
                        case "root" -> new Step(line, new Result(0, "", ""), hosts.asRoot(line), hosts.look());
                        case "old" -> run(BuiltSuil.oldSide(), suil, line, hosts);
                        default -> run(side, suil, line, hosts);
                    };
                    steps.add(step);
                    if (earlier.isEmpty()) {
                        assertExitsAsShown(example, step.result());
                    } else if (step.result().exit()
                            != earlier.get(steps.size() - 1).result().exit()) {
                        return steps;
                    }
                }
            }
        }
        return steps;
    }

    /** A page on which the old side stumbles would show nothing. {@code (any exit code)} allows that. */
    private static void assertExitsAsShown(String example, Result result) {
        if (!example.contains("(any exit code)")) {
            assertThat(example.contains("(exit code ") ? example : "(exit code 0)")
                    .as("the old side: %s%s", example, result.all())
                    .contains("(exit code " + result.exit() + ")");
        }
    }

    private Step run(BuiltSuil side, SuilCommand suil, String line, Hosts hosts) throws IOException {
        Result result;
        if (SuilCommand.isPlain(line)) {
            result = side.run(suil, SuilCommand.arguments(line + " --json"));
            if (result.exit() == ExitCode.USAGE) {
                result = side.run(suil, SuilCommand.arguments(line));
            }
        } else {
            result = side.shell(suil, line);
        }
        return new Step(
                line,
                withoutRandom(result),
                line.matches("suil (render|exec .*--raw) .*") ? result.out() : "",
                hosts != null && line.contains("suil ") ? hosts.look() : Seen.NOTHING);
    }

    /** {@code suil init} draws a name, and {@code --generate} a secret. */
    private Result withoutRandom(Result result) {
        String out = result.out().replaceAll("workspace-[0-9a-f]{6}", "workspace");
        return new Result(
                result.exit(),
                text.contains("--generate") ? out.replaceAll("sha256:[0-9a-f]{64}", "sha256") : out,
                result.err());
    }
}
