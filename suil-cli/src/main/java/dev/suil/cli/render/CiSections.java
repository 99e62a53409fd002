package dev.suil.cli.render;

import dev.suil.Directory;
import dev.suil.ssh.RunEvent;
import dev.suil.ssh.RunListener;
import dev.suil.ssh.internal.event.Events;
import java.io.PrintStream;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Marks the sections that users can collapse in the log of a GitHub or GitLab build. GitHub does not support nested
 * sections, so only GitLab gets those of phases.
 */
public record CiSections(boolean github, boolean gitlab, Clock clock) {

    /** Marks nothing. */
    public static final CiSections NONE = new CiSections(false, false, Clock.systemUTC());

    public static CiSections of(Map<String, String> env, Clock clock) {
        boolean github = "true".equals(env.get("GITHUB_ACTIONS"));
        return new CiSections(github, !github && "true".equals(env.get("GITLAB_CI")), clock);
    }

    /** @param lines whole lines, of which GitLab shows the first as the heading */
    String around(String title, String lines) {
        return start(title) + lines + end(title);
    }

    /** Gives a section to the output of each node that runs alone. */
    public RunListener aroundNodes(RunListener inner, PrintStream out) {
        Set<String> alone = new HashSet<>();
        return event -> {
            Directory run = event instanceof RunEvent.RunStarted e
                    ? e.directory()
                    : event instanceof Events.RunResolved e ? e.directory() : null;
            if (run != null) {
                alone.clear();
                run.phases().stream()
                        .filter(phase -> phase.parallel() == 1)
                        .forEach(phase -> alone.addAll(phase.nodes()));
            }
            out.print(
                    event instanceof Events.NodeStarted e && alone.contains(e.node())
                            ? start(e.node()) + (gitlab ? e.node() + "\n" : "")
                            : "");
            inner.on(event);
            out.print(event instanceof Events.NodeEnded e && alone.contains(e.node()) ? end(e.node()) : "");
            out.flush();
        };
    }

    String startPhase(String title) {
        return gitlab ? gitlab("start", title) : "";
    }

    String endPhase(String title) {
        return gitlab && !title.isEmpty() ? end(title) : "";
    }

    private String start(String title) {
        return github ? "::group::" + title + "\n" : startPhase(title);
    }

    private String end(String title) {
        return github ? "::endgroup::\n" : gitlab ? gitlab("end", title) + "\n" : "";
    }

    private String gitlab(String what, String title) {
        String name = title.replaceAll("[^A-Za-z0-9_.-]", "_");
        return "\u001B[0Ksection_" + what + ":" + clock.instant().getEpochSecond() + ":" + name + "\r\u001B[0K";
    }
}
