package dev.suil.cli.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.suil.cli.laws.InitWorkspace.Pruning;
import dev.suil.cli.laws.Team.Checkout;
import dev.suil.testing.Needs;
import dev.suil.testing.Subject;
import dev.suil.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * However a team uses Git, the apply ends the access of a deleted person, or fails with a command that ends it. A checkout
 * that never had a person does not remove that person.
 */
@Tag(Tier.SUBJECT)
@Tag(Subject.PRUNING)
@Needs(programs = "git")
final class GitHabitsTest {

    @TempDir
    Path scratch;

    private @Nullable Team team;
    private Pruning pruning = Pruning.YES;

    @AfterEach
    void stop() throws IOException {
        team().close();
    }

    @Test
    void amendedMessage() throws IOException {
        Checkout mine = start(Pruning.AS_INIT_WROTE).add("bob").commit("Add").apply();
        mine.git("commit -q --amend -m Bob");

        goesAtOnce("bob", mine.delete("bob").commit("Delete"));
    }

    @Test
    void amendThatTakesThePersonOut() throws IOException {
        Checkout mine = start(Pruning.AS_INIT_WROTE)
                .add("bob")
                .editGreeting()
                .commit("Add")
                .apply();

        mine.delete("bob").git("commit -q -a --amend -m Greet");

        goesAfterTheAdvice("bob", mine);
    }

    @Test
    void rebase() throws IOException {
        rebasedBranchWithBob().git("push -q");

        nothingIsBehindAndBobGoes();
    }

    /** In a clone that never had the applied commit. */
    private void nothingIsBehindAndBobGoes() throws IOException {
        Checkout theirs = team().checkout();
        assertThat(theirs.plan().all("risk_planned")).isEmpty();
        goesAtOnce("bob", theirs.delete("bob").commit("Delete"));
    }

    @Test
    void rebaseOverAnEditNearby() throws IOException {
        Checkout mine = start(Pruning.YES).add("bob").commit("Add").apply();
        team().checkout().add("eve").commit("Eve").git("push -q");
        mine.git("pull -q --rebase");
        mine.git("push -q");

        Checkout theirs = team().checkout().delete("eve");

        goesAtOnce("bob", theirs.delete("bob").commit("Delete"));
    }

    @Test
    void cherryPick() throws IOException {
        Checkout mine = start(Pruning.YES).add("bob").commit("Add").apply();
        pickLatest(mine, team().checkout().editGreeting().commit("Greet")).git("push -q");

        nothingIsBehindAndBobGoes();
    }

    @Test
    void cherryPickOfALaterCommitHasNeitherTheGrantNorTheEnd() throws IOException {
        Checkout mine = start(Pruning.YES).apply().add("bob").commit("Add");
        mine.editGreeting().commit("Greet").apply();
        Checkout theirs = pickLatest(mine, team().checkout());
        staysAndIsARisk("bob", theirs);

        mine.delete("ann").commit("Delete").editGreeting().commit("Greet").apply();
        pickLatest(mine, theirs).run("suil apply --all --confirm").exits(1);

        assertThat(team().admitted()).containsExactly("bob");
    }

    private static Checkout pickLatest(Checkout branch, Checkout main) {
        main.git("fetch -q " + branch.repository().url() + " HEAD");
        main.git("cherry-pick -x FETCH_HEAD");
        return main;
    }

    @Test
    void squashAfterAReviewFix() throws IOException {
        Checkout mine = start(Pruning.YES).add("bob").commit("Add").apply();
        squash(mine.editGreeting().commit("Fix"), team().checkout());

        nothingIsBehindAndBobGoes();
    }

    @Test
    void furtherEditAfterAnUncommittedApply() throws IOException {
        start(Pruning.YES).add("bob").apply().editGreeting().commit("Add").git("push -q");

        nothingIsBehindAndBobGoes();
    }

    @Test
    void amendThatEditsTheAppliedLines() throws IOException {
        Checkout mine =
                start(Pruning.YES).add("bob").editGreeting().commit("Add").apply();
        mine.editGreeting().git("commit -q -a --amend -m Add");
        mine.git("push -q");
        assertThat(mine.plan().all("risk_planned")).isEmpty();

        Checkout theirs = team().checkout().delete("bob").commit("Delete");

        assertThat(theirs.plan().toString()).contains("no pull brings it");
        goesAfterTheAdvice("bob", theirs);
    }

    @Test
    void commitFromBeforeAnAmendGivesNoKeyBack() throws IOException {
        Checkout mine =
                start(Pruning.YES).add("bob").editGreeting().commit("Add").apply();
        mine.git("push -q");
        Checkout outdated = team().checkout();
        mine.delete("bob").git("commit -q -a --amend -m Greet");
        goesAfterTheAdvice("bob", mine);

        outdated.run("suil apply --all --confirm").exits(1);

        assertThat(team().admitted()).containsExactly("ann");
    }

    @Test
    void earlierCommitWithTheSamePatchDoesNotCount() throws IOException {
        Checkout mine =
                start(Pruning.YES).add("bob").commit("Add").delete("bob").commit("Delete");
        mine.add("bob").commit("Again").apply().git("push -q");
        Checkout outdated = team().checkout().editGreeting().commit("Greet");
        mine.delete("bob").commit("Delete").add("eve").commit("Eve").apply();

        outdated.add("eve").commit("Eve").run("suil apply --all --confirm").exits(1);

        assertThat(team().admitted()).containsExactly("ann", "eve");
    }

    @Test
    void returnAfterARebasedEndThatWasNeverApplied() throws IOException {
        Checkout mine =
                start(Pruning.YES).apply().delete("ann").commit("Delete").apply();
        team().checkout().editGreeting().commit("Greet").git("push -q");
        mine.git("pull -q --rebase");

        mine.add("ann").commit("Return").apply();

        assertThat(team().admitted()).containsExactly("ann");
    }

    @Test
    void returnOfAccessFromBeforeTheFirstCommit() throws IOException {
        Checkout mine = start(Pruning.YES);
        mine.git("checkout -q --orphan first");
        mine.apply()
                .commit("First")
                .delete("ann")
                .editGreeting()
                .commit("Delete")
                .apply();
        mine.editGreeting().git("commit -q -a --amend -m Delete");

        mine.apply().add("ann").commit("Return").apply();

        assertThat(team().admitted()).containsExactly("ann");
    }

    @Test
    void rebaseThatWasApplied() throws IOException {
        Checkout mine = rebasedBranchWithBob().apply();

        goesAtOnce("bob", mine.delete("bob").commit("Delete"));
    }

    private Checkout rebasedBranchWithBob() throws IOException {
        Checkout mine = start(Pruning.AS_INIT_WROTE).add("bob").commit("Add").apply();
        team().checkout().editGreeting().commit("Greet").git("push -q");
        mine.git("pull -q --rebase");
        return mine;
    }

    @Test
    void squashMergeAndRevert() throws IOException {
        Checkout mine = start(Pruning.YES);
        mine.add("bob").commit("Add").editGreeting().commit("Greet").apply();
        squash(mine, team().checkout());

        Checkout later = team().checkout();
        later.git("revert --no-edit HEAD");

        goesAtOnce("bob", later);
    }

    @Test
    void squashMergeIntoAMainThatHasMoved() throws IOException {
        Checkout mine = start(Pruning.YES).add("bob").commit("Add").apply();
        squash(mine, team().checkout().editGreeting().commit("Greet"));

        nothingIsBehindAndBobGoes();
    }

    /** The apply from {@code main} changes nothing that the branch has applied. */
    @Test
    void squashMergeThatWasApplied() throws IOException {
        Checkout mine = start(Pruning.AS_INIT_WROTE).add("bob").commit("Add").apply();
        Checkout main = team().checkout();
        main.repository().file("data/roles/unused.yaml", "modules: []\n").commit();
        squash(mine, main);
        assertThat(main.run("suil apply --all --confirm").all("resource_planned"))
                .isEmpty();

        goesAtOnce("bob", team().checkout().delete("bob").commit("Delete"));
    }

    /** Afterwards, the shared repository has the changes of the branch, and none of its commits. */
    private static void squash(Checkout branch, Checkout main) {
        main.git("fetch -q " + branch.repository().url() + " HEAD");
        main.git("merge -q --squash FETCH_HEAD");
        main.commit("Squashed").git("push -q");
    }

    @Test
    void shallowCloneOfTheNextCommit() throws IOException {
        Checkout mine = start(Pruning.YES).add("bob").commit("Add").apply();
        mine.delete("bob").commit("Delete").git("push -q");

        goesAtOnce("bob", team().checkout("--depth=1"));
    }

    @Test
    void shallowCloneOfALaterCommit() throws IOException {
        Checkout mine = start(Pruning.AS_INIT_WROTE).add("bob").commit("Add").apply();
        mine.editGreeting().commit("Greet").delete("bob").commit("Delete").git("push -q");
        Checkout deepened = team().checkout("--depth=1");
        deepened.git("fetch -q --unshallow");
        assertThat(deepened.plan().waits()).as("with the whole history").isFalse();

        goesAfterTheAdvice("bob", team().checkout("--depth=1"));
    }

    @Test
    void applyWithoutEverCommitting() throws IOException {
        Checkout mine = start(Pruning.AS_INIT_WROTE).add("bob").apply();
        staysAndIsARisk("bob", team().checkout());

        goesAtOnce("bob", mine.delete("bob"));
    }

    @Test
    void applyBeforeCommitAndAnotherPersonDeletes() throws IOException {
        start(Pruning.YES).add("bob").apply().commit("Add").git("push -q");

        goesAtOnce("bob", team().checkout().delete("bob").commit("Delete"));
    }

    @Test
    void applyBeforeAndAfterCommit() throws IOException {
        Checkout mine = start(Pruning.YES).add("bob").apply().commit("Add").apply();
        mine.git("push -q");
        mine.git("switch -q -c older HEAD~");
        staysAndIsARisk("bob", mine);

        goesAtOnce("bob", team().checkout().delete("bob").commit("Delete"));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "WITHOUT_KEYS")
    void outdatedClone(Pruning setting) throws IOException {
        Checkout outdated = start(setting).apply();
        team().checkout().add("bob").commit("Add").apply().git("push -q");

        staysAndIsARisk("bob", outdated);
        outdated.git("fetch -q");
        staysAndIsARisk("bob", outdated.editGreeting());

        outdated.commit("Greet").git("pull -q --rebase");
        assertThat(outdated.plan().all("risk_planned")).isEmpty();
        goesAtOnce("bob", outdated.delete("bob"));
    }

    @Test
    void outdatedCloneGivesNoKeyBack() throws IOException {
        Checkout outdated = start(Pruning.YES).apply();
        team().checkout().delete("ann").commit("Delete").apply();

        outdated.run("suil apply --all --confirm").exits(1);

        assertThat(team().admitted()).isEmpty();
    }

    @Test
    void outdatedCloneNoticesARevertThoughItsHistoryHasThatContent() throws IOException {
        start(Pruning.YES).apply().add("bob").commit("Add").apply().git("push -q");
        Checkout outdated = team().checkout();
        Checkout mine = team().checkout();
        mine.git("revert --no-edit HEAD");
        mine.apply();

        outdated.run("suil apply --all --confirm").exits(1);

        assertThat(team().admitted()).containsExactly("ann");
    }

    @Test
    void mainNeedsAPlanToGiveBackWhatABranchHasEnded() throws IOException {
        Checkout main = start(Pruning.YES).apply();
        Checkout old = team().checkout().delete("ann").commit("Delete");
        main.add("bob").commit("Add").apply();
        old.run("suil apply --all --confirm");
        old.run("suil apply --all --confirm");

        JsonRun refused = main.run("suil apply --all --confirm");
        refused.exits(1);
        assertThat(main.run(refused.advice("--out")).all("risk_planned"))
                .anyMatch(risk -> risk.toString().contains("give back access"));
        main.run(refused.advice("--plan")).exits(0);

        assertThat(team().admitted()).containsExactly("ann", "bob");
    }

    @Test
    void mainEndsAgainWhatAReviewedPlanOfABranchGaveBack() throws IOException {
        Checkout main = start(Pruning.YES).apply();
        Checkout old = team().checkout().editGreeting().commit("Greet");
        main.delete("ann").commit("Delete").apply();
        JsonRun refused = old.run("suil apply --all --confirm");
        old.run(refused.advice("--out"));
        old.run(refused.advice("--plan")).exits(0);

        main.apply();

        assertThat(team().admitted()).isEmpty();
    }

    @Test
    void misspeltFileRewritesNoFileOfKeys() throws IOException {
        Checkout mine = start(Pruning.YES);
        Path keys = scratch.resolve("host/authorized_keys");
        mine.repository()
                .file("modules/staff/data/main.yaml", "staff: {people: [eve]}\n")
                .file("data/modules/staff.yaml", "staff: {people: !replace [ann]}\n")
                .file(
                        "modules/staff/module.yaml",
                        "resources: [{file: " + keys + ", content: '{{ people | join }} {{ greeting }}'}]\n")
                .commit();
        mine.apply().git("mv data/modules/staff.yaml data/modules/staf.yaml");
        mine.run("suil apply --all --confirm").exits(3);
        // This key is near, but may be another word.
        mine.git("mv data/modules/staf.yaml data/modules/staff.yaml");
        mine.repository().file("data/modules/staff.yaml", "staff: {peeples: !replace [ann]}\n");

        JsonRun refused = mine.run("suil apply --all --confirm");

        refused.exits(1);
        assertThat(keys).hasContent("ann Hello");
        mine.run(refused.advice("--out"));
        mine.run(refused.advice("--plan")).exits(0);
        assertThat(keys).hasContent("eve Hello");
    }

    @Test
    void twoPeopleOnTwoBranches() throws IOException {
        Checkout mine = start(Pruning.YES).apply();
        Checkout theirs = team().checkout().add("eve").commit("Eve");
        mine.add("bob").commit("Bob").apply();

        staysAndIsARisk("bob", theirs);
        staysAndIsARisk("eve", mine);
        assertThat(team().admitted()).containsExactly("ann", "bob", "eve");

        theirs.git("push -q");
        mine.git("pull -q --no-rebase --no-edit");
        goesAtOnce("eve", mine.delete("eve").commit("Delete"));
        goesAtOnce("bob", mine.delete("bob").commit("Delete"));
    }

    @Test
    void deletionOnOneBranchWhileTheOtherHasAppliedMuch() throws IOException {
        Checkout mine = start(Pruning.YES).apply();
        Checkout theirs = team().checkout().add("eve").commit("Eve").apply();
        for (int again = 0; again < 4; again++) {
            theirs.editGreeting().commit("Greet").apply();
        }

        JsonRun apply = mine.delete("ann").commit("Delete").run("suil apply --all --confirm");

        assertThat(team().admitted()).as("%s", apply).containsExactly("eve");
    }

    @Test
    void ownWorkGivesNoKeyBackButARevertDoes() throws IOException {
        Checkout mine = start(Pruning.YES).apply().add("bob").apply().commit("Add");
        mine.git("push -q");
        Checkout other = team().checkout().editGreeting();
        mine.delete("bob").apply().commit("Delete").git("push -q");

        other.run("suil apply --all --confirm").exits(1);
        other.commit("Greet").run("suil apply --all --confirm --module staff").exits(1);
        assertThat(team().admitted()).containsExactly("ann");

        other.git("pull -q --rebase");
        other.git("revert --no-edit HEAD~");
        other.apply();
        assertThat(team().admitted()).containsExactly("ann", "bob");
    }

    @Test
    void failedApplyRecordsTheEndToo() throws IOException {
        Checkout outdated = start(Pruning.YES).apply().editGreeting();
        Checkout mine = team().checkout().delete("ann");
        Files.writeString(
                mine.repository().folder().resolve("modules/staff/module.yaml"),
                "  - {command: 'false', unless: 'false'}\n",
                StandardOpenOption.APPEND);
        mine.commit("Delete").run("suil apply --all --confirm").exits(1);

        outdated.run("suil apply --all --confirm").exits(1);

        assertThat(team().admitted()).isEmpty();
    }

    @Test
    void renamedNode() throws IOException {
        Checkout mine = start(Pruning.YES).apply();
        mine.git("mv data/nodes/web-01.yaml data/nodes/web-02.yaml");

        goesAfterTheAdvice("ann", mine.delete("ann").commit("Rename"));
    }

    private Team team() {
        return Objects.requireNonNull(team);
    }

    private Checkout start(Pruning setting) throws IOException {
        pruning = setting;
        team = new Team(scratch, setting);
        return team().checkout();
    }

    /** Nothing waits: the apply needs at most the consent that the setting asks for. */
    private void goesAtOnce(String account, Checkout checkout) throws IOException {
        List<String> others = others(account);

        JsonRun apply = checkout.run("suil apply --all --confirm");

        assertThat(apply.waits()).as("%s", apply).isFalse();
        if (pruning != Pruning.YES) {
            apply.exits(1);
            assertThat(team().admitted()).contains(account);
            apply = checkout.run(apply.advice("--prune"));
        }
        apply.exits(0);
        assertThat(team().admitted()).as("%s", apply).isEqualTo(others);
    }

    /** The drift check and the apply fail. The command that the apply names works at the first try. */
    private void goesAfterTheAdvice(String account, Checkout checkout) throws IOException {
        List<String> others = others(account);
        JsonRun refused = checkout.run("suil apply --all --confirm");
        refused.exits(1);
        checkout.plan().exits(4);

        JsonRun advised = checkout.run(refused.advice("--prune-anyway"));

        advised.exits(0);
        assertThat(team().admitted()).as("%s", advised).isEqualTo(others);
    }

    private void staysAndIsARisk(String account, Checkout checkout) throws IOException {
        JsonRun plan = checkout.plan();
        assertThat(plan.all("risk_planned"))
                .as("%s", plan)
                .anyMatch(risk -> risk.toString().contains("checkout"));

        JsonRun apply = checkout.run("suil apply --all --confirm --prune");

        assertThat(apply.removals()).as("%s", apply).isEmpty();
        assertThat(apply.waits()).as("%s", apply).isTrue();
        assertThat(team().admitted()).as("%s", apply).contains(account);
    }

    private List<String> others(String account) {
        assertThat(team().admitted()).contains(account);
        return team().admitted().stream().filter(name -> !name.equals(account)).toList();
    }
}
