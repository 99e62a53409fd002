package dev.suil.internal.state.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.state.ledger.LedgerEntry;
import dev.suil.internal.state.memory.AssertionMarks;
import dev.suil.internal.state.memory.HostMemory;
import dev.suil.internal.state.memory.HostSteps;
import dev.suil.internal.state.memory.UpgradeReview;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What the readers make of the parts of older formats that the recorded hosts lack. */
final class OlderStateTest {

    @Test
    void assertionThatFailedANodeStillDoesWhateverItsDigestsWere() throws IOException {
        String asserts = "'asserts': {'it works 1a': ['d1'], 'it listens 2b': []}}";
        List<String> keys = List.of("it works 3c", "it listens 4d", "it is new 5e");

        assertThat(AssertionMarks.adopted(read("{'format': 2, " + asserts).asserts(), keys))
                .containsEntry("it works 3c", Set.of(AssertionMarks.UNJUDGED))
                .containsEntry("it listens 4d", Set.of())
                .doesNotContainKey("it is new 5e");
        assertThat(AssertionMarks.adopted(read("{'format': 3, " + asserts).asserts(), keys))
                .containsOnlyKeys("it works 1a", "it listens 2b");
    }

    @Test
    void ledgerKeepsItsCommitAndOnlyTheSettingsThatGiveAccess() throws IOException {
        HostMemory memory = read("""
                {'format': 2, 'applied': {'handlers': {}, 'groups': [{'module': 'm', 'commit': 'abc', 'things': [
                  {'key': 'comment', 'removal': ['user field', 'ann', 'comment', '0123abcd']},
                  {'key': 'shell', 'removal': ['user field', 'ann', 'shell', '/bin/bash']},
                  {'key': 'nologin', 'removal': ['postgresql nologin', '15/main', 'ann']}]}]}}""");

        assertThat(memory.ledger().entries()).singleElement().satisfies(entry -> {
            assertThat(entry.key()).isEqualTo("shell");
            assertThat(entry.applied().revisions()).containsExactly("abc");
        });
    }

    @Test
    void fileThatTheFirstFormatWroteForAKernelSettingIsTracked() throws IOException {
        assertThat(read("{'resources': {'m': ['sysctl vm.swappiness']}}")
                        .ledger()
                        .entries())
                .extracting(LedgerEntry::key)
                .containsExactly("sysctl vm.swappiness", "file /etc/sysctl.d/99-zz-suil-vm.swappiness.conf");
    }

    @Test
    void convertedStateKeepsItsReviewAndAllElseWhenItIsStored() throws IOException {
        HostMemory first = read("{'resources': {'m': ['file /a']}, 'asserts': {'it works 1a': ['d1']}}");
        HostMemory second = read("{'format': 2}");

        assertThat(first.review()).isEqualTo(UpgradeReview.ALL_CHANGES);
        assertThat(second.review()).isEqualTo(UpgradeReview.CHANGED_MEANINGS);
        assertThat(read(first.json())).isEqualTo(first);
        assertThat(read(second.json())).isEqualTo(second);
    }

    @Test
    void marksStayCarriedUntilTheyMeetTheirItems() {
        HostSteps carried = steps("format 1 suil 0.7.0\nran 0a 1b\n");

        assertThat(carried.lines()).containsExactly("ran 0a 1b carried");
        assertThat(steps(carried.text())).isEqualTo(carried);
        assertThatThrownBy(() -> steps("format 4 suil 0.9.0\n")).hasMessageContaining("suil 0.9.0");
    }

    private static HostSteps steps(String file) {
        return StepsFile.FACT
                .source()
                .parse((file + "end\n").getBytes(StandardCharsets.UTF_8), List.of(StepsFile.FACT.key()))
                .get(StepsFile.FACT.key());
    }

    private static HostMemory read(String json) throws IOException {
        return StateFile.read(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
}
