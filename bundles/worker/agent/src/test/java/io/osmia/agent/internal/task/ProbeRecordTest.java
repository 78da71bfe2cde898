package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.agent.internal.probes.ProbeOutcome;
import io.osmia.wire.Interruptions;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.ProbeResults;
import io.osmia.wire.Times;
import io.osmia.wire.Unobserved;
import io.osmia.wire.swarmkit.TaskStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProbeRecordTest extends WithWorker {

    private static final ProbeOutcome LATE = new ProbeOutcome.Late(Duration.ofSeconds(5));
    private static final ProbeResults PRIMARY = new ProbeResults(true, List.of("primary"));

    @Test
    void onlyChangesAreReportedAndEachReasonOnce() {
        List<TaskStatus> told = new ArrayList<>();
        ProbeRecord record = new ProbeRecord("t", journal, told::add, text -> text.replace("hunter2", "[secret]"));
        record.close();

        Stream.of("a", "a", "hunter2", "a", "c", "d", "e").map(ProbeOutcome.Failed::new).forEach(record::readiness);
        Stream.of(new ProbeOutcome.Passed(), new ProbeOutcome.Unknown(), new ProbeOutcome.Passed(),
                new ProbeOutcome.Failed("a"))
                .forEach(record::readiness);

        assertThat(told).map(status -> status.getErr().replace("readiness probe failed: ", ""))
                .containsExactly("a", "[secret]", "c", "d", "", "a");
    }

    @Test
    void theLastResultsOutlastARestartAndStandBesideOtherMarks() throws Exception {
        run("t");
        journal.probes("t", PRIMARY.in(TaskStatus.getDefaultInstance()));

        restart();
        reports.awaitAll("t", all -> all.stream().anyMatch(Unobserved::is));
        worker.withdrawAll();

        reports.awaitAll("t", all -> Interruptions.isWithdrawn(all.getLast())
                && all.stream().map(ProbeResults::of).allMatch(PRIMARY::equals));
        assertThat(ProbeResults.of(worker.statuses().get("t"))).isEqualTo(PRIMARY);
    }

    @Test
    void aRebootEndsTheResults() throws Exception {
        run("t");
        worker.close();
        journal.status("t",
                worker.statuses().get("t").toBuilder().setTimestamp(Times.of(Instant.ofEpochSecond(1))).build(),
                TaskJournal.Need.CACHED);
        journal.probes("t", PRIMARY.in(TaskStatus.getDefaultInstance()));

        journal = Journals.in(directory, Instant.ofEpochSecond(2));
        worker = worker(BOUND);
        worker.start();

        assertThat(ProbeResults.of(worker.statuses().get("t"))).isEqualTo(ProbeResults.NONE);
    }

    @Test
    void onlyAClaimAfterADenialOfTheReadyTaskIsAPromotion() {
        List<TaskStatus> told = new ArrayList<>();
        ProbeRecord record = new ProbeRecord("t", journal, told::add, text -> text);
        record.close();

        Consumer<ProbeOutcome> begunDuringTheStart = record.role("primary");
        record.readiness(new ProbeOutcome.Passed());
        begunDuringTheStart.accept(new ProbeOutcome.Failed("refused"));
        Stream.of(LATE, new ProbeOutcome.Passed(), LATE, new ProbeOutcome.Passed()).forEach(record.role("primary"));
        assertThat(ProbeResults.of(told.getLast())).isEqualTo(PRIMARY);
        assertThat(ProbeDetails.of(told.getLast())).isEqualTo(ProbeDetails.NONE);

        Stream.of(new ProbeOutcome.Failed("no"), new ProbeOutcome.Passed()).forEach(record.role("primary"));
        assertThat(ProbeDetails.of(told.getLast()).promotions()).containsExactly("primary");
    }

    @Test
    void aProbeIsLateOnlyIfItsLastAnswerWasYes() {
        List<TaskStatus> told = new ArrayList<>();
        ProbeRecord record = new ProbeRecord("t", journal, told::add, text -> text);
        record.close();
        Consumer<ProbeOutcome> both = record.role("primary").andThen(record::readiness);

        Stream.of(new ProbeOutcome.Passed(), LATE, LATE).forEach(both);
        assertThat(ProbeResults.of(told.getLast())).isEqualTo(ProbeResults.NONE);
        assertThat(ProbeDetails.of(told.getLast())).isEqualTo(new ProbeDetails(true, List.of("primary"), List.of()));

        Stream.of(new ProbeOutcome.Failed("no"), LATE).forEach(both);
        assertThat(ProbeDetails.of(told.getLast())).isEqualTo(ProbeDetails.NONE);
    }
}
