package dev.suil.cli.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.testing.ExampleSite;
import dev.suil.cli.testing.RealNodes;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.SampleSource;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Holds the reports against a real host, as {@link PlanLaw} says: for written edits, also of ready modules, and for a
 * failure at each step of an apply. {@code -Dsuil.new=COMMIT} judges another suil.
 */
@Tag(Tier.CI)
@Tag(Subject.HISTORY)
@Needs(
        hosts = "web-01",
        packages = "curl fail2ban git htop logrotate nftables nginx python3-systemd redis restic sqlite3 sudo")
final class RealNodesPlanLawTest {

    private static final String HOST = "web-01.example.com";

    /** Each of these changes the host in the second revision, and all but the last notify the service. */
    private static final List<String> STEPS = List.of(
            "{directory: /srv/NAME/v$V, notify: reload NAME}",
            "{each: numbers, file: '/srv/NAME/{{ item }}.conf', content: v$V, validate: 'CHECK', notify: reload NAME}",
            "{line: /srv/NAME/lines, text: v=$V, match: ^v=, create: yes, notify: reload NAME}",
            "{link: /srv/NAME/current, target: v$V, notify: reload NAME}",
            "{user: NAME, comment: v$V}",
            "{command: mark NAME, name: mark NAME, triggers: v$V}",
            "{file: /srv/NAME/last, content: v$V}");

    private static RewordedSuil reworded;

    private final RealNodes nodes = RealNodes.of(HOST);

    @TempDir
    private Path scratch;

    @BeforeAll
    static void prepareHost(@TempDir Path messages) throws IOException {
        reworded = new RewordedSuil(messages);
        WrittenEdit.prepare(RealNodes.of(HOST), HOST);
    }

    static List<WrittenEdit> edits() throws IOException {
        List<WrittenEdit> all = new ArrayList<>(WrittenEdit.in("edits.txt"));
        all.addAll(WrittenEdit.in("history.txt"));
        return all;
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "edits", few = 5)
    void edits(WrittenEdit edit) {
        ExampleSite site = site("edit", edit.side("sh", ' '));
        edit.write(site, '-');
        PlanLaw law = applied(site);
        edit.write(site, '+');
        Map<String, String> usual = Map.of(
                "diff",
                law.suil("diff").all(),
                "dry run",
                edit.parts().containsKey("dry run")
                        ? law.suil("apply", "--all", "--prune", "--dry-run").all()
                        : "");
        assertOnlyWordsDiffer(law, site, "diff");
        assertOnlyWordsDiffer(law, site, "apply", "--all", "--prune", "--dry-run");

        PlanLaw.Verdict verdict = law.judge(edit.name(), true);

        verdict.assertHolds();
        assertThat(verdict.applied().exit() != 0)
                .as(verdict.reports())
                .isEqualTo(edit.parts().containsKey("fails"));
        usual.forEach((report, text) -> {
            assertThat(edit.side(report, '+').lines()).as(text).allMatch(text::contains);
            assertThat(edit.side(report, '-').lines()).as(text).noneMatch(text::contains);
        });
        String records = String.join(
                "\n",
                verdict.reports(),
                law.suil("runs", "show", "last", "--json").out());
        assertThat(records).doesNotContain("hunter2");
    }

    /** A position has a failing command there. The others fail a validation in the middle of a batch, or a handler. */
    static List<String> failures() {
        return Stream.concat(
                        Stream.of("reload", "validation", "handler"),
                        IntStream.rangeClosed(0, STEPS.size()).mapToObj(Integer::toString))
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @SampleSource(value = "failures", few = 3)
    void failures(String failure) {
        String name = "fault" + failure;
        ExampleSite site = site(name, "unit " + name);
        PlanLaw law = beforeFailure(site, name, failure);

        PlanLaw.Verdict verdict = law.judge("failure at " + failure, true);

        assertThat(verdict.applied().exit()).as(verdict.reports()).isNotZero();
        verdict.assertHolds();
        assertOnlyWordsDiffer(law, site, "runs", "show", "last");
    }

    @Test
    void failedApplyAndItsRecordReadTheSameInOtherWords() {
        List<String> reports = new ArrayList<>();
        for (String name : List.of("worda", "wordb")) {
            ExampleSite site = site(name, "unit " + name);
            PlanLaw law = beforeFailure(site, name, "reload");
            String[] apply = {"apply", "--all", "--confirm"};
            String applied = reports.isEmpty() ? law.suil(apply).all() : reworded.run(site.suil(), apply);
            String past = reports.isEmpty()
                    ? law.suil("runs", "show", "last").all()
                    : reworded.run(site.suil(), "runs", "show", "last");
            reports.add(comparable(applied + past).replace(name, "NAME"));
        }

        assertThat(reports.get(1)).isEqualTo(reports.get(0)).contains("taken back", "these stay changed");
    }

    private static void assertOnlyWordsDiffer(PlanLaw law, ExampleSite site, String... command) {
        if (System.getProperty("suil.new", "").isEmpty()) {
            assertThat(comparable(reworded.run(site.suil(), command)))
                    .isEqualTo(comparable(law.suil(command).all()));
        }
    }

    /** Without times, commits and the progress of a slow run. A list gets semicolons if its items have commas. */
    private static String comparable(String report) {
        return report.replaceAll(
                        "[\\d.]+ m?s\\b|\\d{8}T\\d{6}Z\\S*|\\d\\d:\\d\\d(:\\d\\d)?|\\b[0-9a-f]{7,40}\\b|\\[\\d+]", "")
                .replaceAll("(?m)^(" + HOST + ": | +)\\w.* \\((running for )?\\)\n", "")
                .replace(';', ',')
                .replaceAll("\\s*\\n\\s*", "\n");
    }

    /** Applies the first revision, and writes the second. */
    private PlanLaw beforeFailure(ExampleSite site, String name, String failure) {
        site.file(
                "data/modules/m.yaml",
                "m: {numbers: " + IntStream.rangeClosed(1, 12).boxed().toList() + "}\n");
        site.file("modules/m/module.yaml", module(name, 1, failure));
        PlanLaw law = applied(site);
        site.file("modules/m/module.yaml", module(name, 2, failure));
        if (failure.equals("reload")) {
            nodes.shell(HOST, "echo '! grep -q v2 /srv/%s/1.conf' >/run/%<s.check".formatted(name));
        }
        return law;
    }

    private static String module(String name, int version, String failure) {
        List<String> steps = new ArrayList<>(STEPS);
        if (version == 2 && failure.matches("\\d+")) {
            steps.add(Integer.parseInt(failure), "{command: 'false', creates: /srv/never, notify: reload NAME}");
        }
        String text = "resources: [{directory: /srv/NAME}, " + String.join(", ", steps)
                + "]\nhandlers: {build: {command: 'test $V = 1'}}\n";
        return (failure.equals("handler") ? text.replace("reload NAME", "build") : text)
                .replace(
                        ", validate: 'CHECK'",
                        version == 2 && failure.equals("validation")
                                ? ", validate: 'test {{ item }} != 7 -a -e %s'"
                                : "")
                .replace("NAME", name)
                .replace("$V", Integer.toString(version));
    }

    private ExampleSite site(String folder, String preparation) {
        return WrittenEdit.site(nodes, HOST, scratch.resolve(folder), preparation);
    }

    private PlanLaw applied(ExampleSite site) {
        PlanLaw law = new PlanLaw(nodes, HOST, site);
        SuilCommand.Result first = law.suil("apply", "--all", "--confirm");
        assertThat(first.exit()).as(first.all()).isZero();
        return law.commit();
    }
}
