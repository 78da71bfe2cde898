package io.osmia.monitoring.internal;

import com.google.protobuf.Any;
import io.osmia.api.notification.Problem;
import io.osmia.model.ProblemGroup;
import io.osmia.store.Table;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.swarmkit.BlacklistedCertificate;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.UpdateStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import static org.assertj.core.api.Assertions.assertThat;

/** The problems that the overview derives, and their records. */
class OverviewProblemsTest extends OverviewFixture {

    @Test
    void aRejectedTaskHasNoOutputToRead() throws InterruptedException {
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t", "web", 1, "a", TaskState.REJECTED, "bind source path does not exist", false);

        assertThat(round().cluster().getConcernsList()).extracting(problem -> problem.getCommand())
                .containsExactly("osmia service ps web");
    }

    @Test
    void problemsComeWithTheirNextStepTheMostSevereFirst() throws InterruptedException {
        members = List.of(member("a", true, true), member("b", false, true), member("c", false, false));
        node("c", NodeStatus.State.READY);
        node("d", NodeStatus.State.DOWN);
        service("paused", 1, "one", UpdateStatus.UpdateState.PAUSED);
        task("t1", "paused", 1, "a", TaskState.RUNNING, "", true);
        service("waits", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t2", "waits", 1, "", TaskState.PENDING, "x".repeat(1 << 20), true);
        service("fails", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t3", "fails", 1, "a", TaskState.FAILED, "exit 3", false);
        service("recovered", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t4", "recovered", 1, "a", TaskState.FAILED, "exit 3", false);
        task("t5", "recovered", 1, "a", TaskState.RUNNING, "", true);

        assertThat(round().cluster().getConcernsList())
                .allMatch(problem -> problem.getReason().length() <= Texts.LONGEST && !problem.getNextStep().isEmpty())
                .extracting(problem -> problem.getSeverity() + " " + problem.getCommand())
                .containsExactly("CRITICAL osmia node inspect d", "CRITICAL osmia service logs fails",
                        "CRITICAL osmia task why t2",
                        "WARNING osmia cluster status", "WARNING osmia node inspect c",
                        "WARNING osmia service rollback paused");

        members = List.of(member("a", false, true), member("b", false, false), member("c", false, false));
        assertThat(round().cluster().getConcerns(0).getReason()).startsWith("There is no leader");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aCrashLoopIsOneProblemAlsoWhileItsTaskRuns(int taskHistory) throws InterruptedException {
        Cluster.Builder cluster = Cluster.newBuilder().setId("cluster");
        cluster.getSpecBuilder().getOrchestrationBuilder().setTaskHistoryRetentionLimit(taskHistory);
        put(Table.CLUSTERS, cluster.build());
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        for (int ago : List.of(20, 0)) {
            task("t" + ago, "web", 1, "a", TaskState.FAILED, "exit 3", false);
            Task.Builder failed = store.view().get(Table.TASKS, "t" + ago).toBuilder();
            failed.getStatusBuilder().setTimestamp(Times.of(NOW.minusSeconds(ago)));
            put(Table.TASKS, failed.build());
            if (taskHistory == 1) {
                remove(Table.TASKS, failed.getId());
            }
        }
        task("t", "web", 1, "a", TaskState.RUNNING, "", true);
        now = NOW.plusSeconds(39);
        assertThat(round().problems()).extracting(Concern::getReason)
                .containsExactly("Crash loop: 0 of 1 tasks run; web.1 has failed: exit 3");
        assertThat(round().summaries().service("web").orElseThrow().getState()).isEqualTo("failing");
        now = NOW.plusSeconds(45);
        assertThat(round().services()).containsExactly("web");
        assertThat(round().problems()).isEmpty();
    }

    @Test
    void aCauseCoversOnlyTheEffectsThatNeedNoMoreAttentionThanItself() throws InterruptedException {
        service("web", 2, "one", UpdateStatus.UpdateState.PAUSED);
        task("t1", "web", 1, "a", TaskState.FAILED, "exit 3", false);
        task("t2", "web", 2, "a", TaskState.RUNNING, "", true);
        reported = Map.of("plugin", Stream.of(Problem.warning("mild", "stack", "", "shop", "").afterFailureOf("web"),
                Problem.critical("severe", "stack", "", "shop", "").afterFailureOf("web"),
                Problem.warning("unrelated", "stack", "", "shop", "").afterFailureOf("db"))
                .map(problem -> ProblemMessages.of(problem).toBuilder().setSource("plugin").build()).toList());
        lead(5);
        reported = Map.of(); // a follower reads the records

        List<ProblemGroup> groups = ProblemGroup.open(round().problems());
        assertThat(groups).extracting(group -> group.cause().getCode()).containsExactly("severe", "tasks-failing",
                "unrelated");
        assertThat(groups.get(1).effects()).extracting(Concern::getCode).containsExactly("update-paused", "mild");
        assertThat(round().cluster().getConcernsTotal()).isEqualTo(3);

        Concern.Builder cause = groups.get(1).cause().toBuilder();
        cause.getAcknowledgementBuilder().setBy("administrator");
        store.batch(TERM, List.of(tx -> ProblemMessages.STORED.put(tx, cause.getKey(), cause.build())));
        assertThat(round().cluster().getConcernsTotal()).isEqualTo(4);
    }

    @Test
    void aTaskThatStartsForLongIsAProblem() throws InterruptedException {
        service("web", 1, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t", "web", 1, "a", TaskState.PREPARING, "", true);
        assertThat(round().problems()).isEmpty();
        now = NOW.plus(Duration.ofMinutes(31));
        assertThat(round().problems()).extracting(Concern::getCode).containsExactly("tasks-waiting");
    }

    @Test
    void theRecordOfAReportedProblemServesOtherManagersUntilItsSourceEndsIt() throws InterruptedException {
        Concern stale = ProblemMessages.of(Problem.warning("stale", "cluster", "", "backups", "")).toBuilder()
                .setSource("backups").build();
        reported = Map.of("backups", List.of(stale));
        lead(5);
        long version = store.view().version();
        reported = Map.of();
        lead(30);
        assertThat(store.view().version()).isEqualTo(version);
        assertThat(round().problems()).containsExactly(stale.toBuilder().setSince(Times.of(NOW)).build());

        Concern.Builder known = round().problems().getFirst().toBuilder();
        known.getAcknowledgementBuilder().setUntil(Times.of(now.plusSeconds(20)));
        store.batch(TERM, List.of(tx -> ProblemMessages.STORED.put(tx, stale.getKey(), known.build())));
        lead(20);
        assertThat(round().cluster().getConcernsTotal()).isZero();
        lead(1);
        assertThat(round().cluster().getConcernsTotal()).isOne();

        reported = Map.of("backups", List.of());
        lead(1);
        assertThat(ProblemMessages.stored(store.view())).isEmpty();
        assertThat(EndedProblems.all(store.view())).extracting(Concern::getCode).containsExactly("stale");
    }

    @Test
    void aDifferenceWithoutAKnownCauseIsAProblemAfterThePatienceAlsoForANewLeader() throws InterruptedException {
        service("short", 2, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t1", "short", 1, "a", TaskState.RUNNING, "", true);
        service("stalled", 1, "two", UpdateStatus.UpdateState.UPDATING);
        task("t2", "stalled", 1, "a", TaskState.RUNNING, "", true);
        now = NOW.plus(Duration.ofMinutes(29));
        assertThat(round().problems()).isEmpty();
        now = NOW.plus(Duration.ofMinutes(31));
        assertThat(round().problems()).isEqualTo(overview(store.view()).round(members, false, reported, now).problems())
                .extracting(Concern::getCode).containsExactly("tasks-missing", "update-stalled");

        task("t3", "short", 2, "a", TaskState.RUNNING, "", true);
        service("stalled", 1, "one", UpdateStatus.UpdateState.ROLLBACK_COMPLETED);
        assertThat(round().problems()).extracting(Concern::getCode).doesNotContain("tasks-missing", "update-stalled");
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "45, 1"})
    void aRiseShowsAtOnceAndEndsTheAcknowledgementIfItLasts(int seconds, int openAfterwards)
            throws InterruptedException {
        service("web", 2, "one", UpdateStatus.UpdateState.UNKNOWN);
        task("t1", "web", 1, "a", TaskState.FAILED, "exit 3", false);
        task("t2", "web", 2, "a", TaskState.RUNNING, "", true);
        lead(5);
        Concern.Builder known = round().problems().getFirst().toBuilder();
        known.getAcknowledgementBuilder().setBy("administrator");
        store.batch(TERM, List.of(tx -> ProblemMessages.STORED.put(tx, known.getKey(), known.build())));
        task("t2", "web", 2, "a", TaskState.FAILED, "exit 3", false);
        assertThat(round().cluster().getConcernsTotal()).isOne();
        lead(seconds);
        task("t3", "web", 2, "a", TaskState.RUNNING, "", true);
        assertThat(round().cluster().getConcernsTotal()).isEqualTo(openAfterwards);
    }

    /** Each call is a new leader. */
    private void lead(int seconds) throws InterruptedException {
        ProblemLedger ledger = new ProblemLedger(store.view(), now);
        for (int i = 0; i < seconds; i++) {
            store.batch(TERM, ledger.step(round().problems(), store.view(), now).edits());
            now = now.plusSeconds(1);
        }
    }

    @Test
    void aFollowerCountsAManagerWhoseNodeIsDownAsUnreachable() throws InterruptedException {
        members = List.of(member("a", false, true), member("b", true, true), member("c", false, true));
        assertThat(round().cluster().getConcernsList()).isEmpty();
        node("c", NodeStatus.State.DOWN);
        assertThat(round().cluster().getConcernsList())
                .anyMatch(problem -> problem.getReason().startsWith("2 of 3 managers"));
    }

    @Test
    void theNewestCertificateOfAClientIsAProblemInItsLastTenth() {
        put(Table.CLUSTERS, Cluster.newBuilder().setId("c")
                .putBlacklistedCertificates("revoked", BlacklistedCertificate.getDefaultInstance()).build());
        put(Table.EXTENSIONS, Extension.newBuilder().setId("e").setAnnotations(named("osmia.certificate")).build());
        Map.of("ending", 5, "fresh", 50, "expired", -1, "forgotten", -31, "revoked", 5, "renewed", 5)
                .forEach(this::certificate);
        certificate("renewed", 99);

        assertThat(new CertificateProblems().find(store.view(), NOW)).extracting(Problem::name)
                .containsExactly("ending", "expired");
    }

    private void certificate(String name, int daysLeft) {
        Instant end = NOW.plus(Duration.ofDays(daysLeft));
        put(Table.RESOURCES, Resource.newBuilder().setId(name + daysLeft).setAnnotations(named(name + daysLeft))
                .setKind("osmia.certificate")
                .setPayload(Any.pack(IssuedCertificate.newBuilder().setName(name)
                        .setIssued(Times.of(end.minus(Duration.ofDays(100)))).setExpires(Times.of(end)).build()))
                .build());
    }
}
