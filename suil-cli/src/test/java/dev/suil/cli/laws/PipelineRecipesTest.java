package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.suil.cli.documents.FollowedPage;
import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.Team.Checkout;
import dev.suil.cli.testing.SuilCommand;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the pipelines of {@code docs/ci.md} with the settings of {@code init}. Each job gets the clone that its service makes. */
@Tag(Tier.CI)
@Tag(Subject.DOCUMENTS)
@Needs(programs = "git")
final class PipelineRecipesTest {

    /** How many commits the services fetch unless the pipeline says otherwise. */
    private static final int GITHUB_DEPTH = 1;

    private static final int GITLAB_DEPTH = 20;

    @TempDir
    Path scratch;

    private Team team;

    /** @param depth the commits that its clone has; 0 for all */
    private record Job(int depth, Map<String, String> variables, List<String> steps) {}

    @BeforeEach
    void start() throws IOException {
        team = new Team(scratch, Pruning.AS_INIT_WROTE);
    }

    @AfterEach
    void stop() throws IOException {
        team.close();
    }

    @Test
    void githubRemovesADeletedPerson() throws IOException {
        JsonNode jobs = recipe("In GitHub").path("jobs");

        removesADeletedPerson(
                githubJob(jobs.path("plan")),
                texts(jobs.path("plan").findValues("path")),
                githubJob(jobs.path("apply")));
    }

    @Test
    void theJobsOfAMergeRequestShowADeletedPersonWithoutAHost() throws IOException {
        Checkout mine = team.checkout().add("bob").commit("Add");
        mine.git("push -q");
        mine.git("checkout -q -b leaver");
        mine.delete("bob").commit("Delete").git("push -q origin leaver");
        team.close();
        Job github = githubJob(recipe("In GitHub").at("/jobs/diff"));
        Job gitlab = gitlabJob(recipe("In GitLab"), "diff");

        Path summarized = run(github, leaver(github));
        assertThat(summarized.resolve("plan.md")).content().contains("bob/authorized_keys");
        assertThat(summarized.resolve("diff.html")).content().contains("bob/authorized_keys");
        Path job = run(gitlab, leaver(gitlab));
        assertThat(job.resolve("diff.html")).content().contains("bob/authorized_keys");
        assertThat(job.resolve(recipe("In GitLab")
                        .at("/diff/artifacts/reports/codequality")
                        .asText()))
                .isRegularFile();
    }

    @Test
    void gitlabRemovesADeletedPerson() throws IOException {
        JsonNode file = recipe("In GitLab");

        removesADeletedPerson(
                gitlabJob(file, "plan"), texts(file.at("/plan/artifacts/paths")), gitlabJob(file, "apply"));
    }

    private static Job githubJob(JsonNode job) {
        JsonNode checkout = job.at("/steps/0");
        assertThat(checkout.path("uses").asText()).startsWith("actions/checkout@");
        return new Job(
                checkout.at("/with/fetch-depth").asInt(GITHUB_DEPTH),
                Map.of("GITHUB_ACTIONS", "true", "GITHUB_STEP_SUMMARY", "plan.md"),
                texts(job.findValues("run")));
    }

    private static Job gitlabJob(JsonNode file, String name) {
        int depth = file.at("/variables/GIT_DEPTH").asInt(GITLAB_DEPTH);
        return new Job(
                file.path(name).at("/variables/GIT_DEPTH").asInt(depth),
                Map.of("GITLAB_CI", "true", "CI_MERGE_REQUEST_DIFF_BASE_SHA", "origin/main"),
                texts(file.path(name).path("script")));
    }

    /** Between the last apply and the deletion lie more commits than either service fetches by default. */
    private void removesADeletedPerson(Job plan, List<String> artifacts, Job apply) throws IOException {
        Checkout mine = team.checkout().add("bob").commit("Add").apply();
        for (int commits = 0; commits <= GITLAB_DEPTH; commits++) {
            mine.editGreeting().commit("Greet");
        }
        mine.delete("bob").commit("Delete").git("push -q");

        Path planned = run(plan, checkout(plan));

        assertThat(planned.resolve("plan.md")).content().startsWith("### Plan").contains("bob/authorized_keys");
        assertThat(team.admitted()).containsExactly("ann", "bob");

        Checkout second = checkout(apply);
        for (String file : artifacts) {
            Files.copy(planned.resolve(file), second.suil().folder().resolve(file));
        }
        run(apply, second);

        assertThat(team.admitted()).containsExactly("ann");
        checkout(plan).plan().exits(0);
    }

    private Checkout leaver(Job job) throws IOException {
        Checkout checkout = checkout(job);
        checkout.git("checkout -q --detach origin/leaver");
        return checkout;
    }

    /** Both services fetch into an empty repository, and check out a commit. */
    private Checkout checkout(Job job) throws IOException {
        Checkout checkout = team.emptyCheckout();
        String depth = job.depth() == 0 ? "" : "--depth=" + job.depth();
        checkout.git("fetch -q --no-tags %s %s +refs/heads/*:refs/remotes/origin/*"
                .formatted(depth, team.origin().url()));
        checkout.git("checkout -q --detach origin/main");
        return checkout;
    }

    /** Returns the folder of the job. */
    private static Path run(Job job, Checkout checkout) throws IOException {
        assertThat(job.steps()).isNotEmpty();
        for (String step : job.steps()) {
            SuilCommand.Result result = checkout.suil().with(job.variables()).shell(step);
            assertThat(result.exit()).as("%s\n%s", step, result.all()).isZero();
        }
        return checkout.suil().folder();
    }

    private static JsonNode recipe(String heading) throws IOException {
        String yaml = FollowedPage.of(Path.of("../docs/ci.md")).section(heading).code("yaml");
        return new ObjectMapper().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(yaml));
    }

    private static List<String> texts(Iterable<JsonNode> values) {
        List<String> texts = new ArrayList<>();
        values.forEach(value -> texts.add(value.asText()));
        return texts;
    }
}
