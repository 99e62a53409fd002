package dev.suil.ssh.internal.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.suil.internal.module.declared.ItemFields;
import dev.suil.internal.state.ledger.ChangeStatus;
import dev.suil.internal.step.ModuleWork;
import dev.suil.internal.step.NodeWork;
import dev.suil.internal.step.PlannedResource;
import dev.suil.internal.types.file.FileResource;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JournalTest {

    @ParameterizedTest
    @CsvSource({
        "PLANNED, DONE",
        "PLANNED, RESTORED",
        "SKIPPED, SENT",
        "SENT DONE, PLANNED",
        "SENT DONE RESTORED, DONE",
        "SENT FAILED PLANNED SENT FAILED, DONE"
    })
    void impossibleChangeOfStatusIsRefused(String history, ChangeStatus next) {
        PlannedResource change = new PlannedResource(
                ItemFields.declare(FileResource.absent("/srv/old"), List.of(), null),
                List.of(),
                List.of(),
                null,
                List.of(),
                false,
                Set.of(),
                List.of(),
                List.of(),
                null);
        Journal journal = new Journal();
        journal.planned(NodeWork.of(List.of(new ModuleWork("m", List.of(change), List.of()))));
        Stream.of(history.split(" ")).forEach(status -> journal.set(change.id(), ChangeStatus.valueOf(status)));

        assertThatThrownBy(() -> journal.set(change.id(), next)).hasMessageContaining("file /srv/old cannot go from");
        assertThat(history).endsWith(journal.entry(change.id()).status().name());
    }
}
