package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator sees of a running node and its tasks. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class NodeInspectionIT {

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Operator operator;

    @BeforeAll
    static void start() throws Exception {
        cluster = Cluster.in(dir);
        operator = new Operator(cluster.found("m1"));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theShellHasTheLogTheThreadsAndTheDoctor() {
        assertThat(operator.runs("shell", "log | grep gang")).contains("strategy gang");
        assertThat(operator.runs("shell", "threads | grep diagnosis")).contains("diagnosis-answer");
        operator.runs("shell", "loglevel debug");
        operator.runs("network create debugged");
        assertThat(operator.runs("shell", "log")).contains(" FINE ").doesNotContain("INBOUND DATA");
        assertThat(operator.runs("shell", "loglevel info")).contains("the log level is info");
        assertThat(operator.tries("shell", "loglevel loud").code()).isEqualTo(2);
        assertThat(operator.tries("shell", "doctor").out()).containsPattern("(?m)^java ");
    }

    @Test
    void eventsBeginAtATime() throws Exception {
        operator.runs("network create earlier");
        Process events = new ProcessBuilder(Distribution.launcher(), "--socket", operator.manager().socket().toString(),
                "events", "--since", "10m").start();
        try {
            assertThat(CompletableFuture.supplyAsync(
                    () -> events.inputReader().lines().filter(line -> line.contains("earlier")).findFirst().orElse("")))
                    .succeedsWithin(Node.SOON).asString().containsPattern("network +create");
        } finally {
            events.destroy();
        }
    }

    @Test
    void aProcessThatChangesItsTitleKeepsItsVariablesForOtherPrograms() {
        Wanted.command("perl", "perl-base");
        operator.runs("service create --name titled --env COLOUR=red --wait osmia/host perl -e",
                "$0 = 'x' x 100000; $| = 1; print qq(renamed\\n); sleep");
        operator.awaits("service logs titled", "renamed");
        assertThat(operator.runs("task exec titled.1 printenv COLOUR")).isEqualTo("red\n");
    }

    @Test
    void aWatchCanBeResumedFromItsFirstMessage() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("osmia-watch", Metadata.ASCII_STRING_MARSHALLER), "version");
        WatchGrpc.WatchBlockingStub watches = WatchGrpc.newBlockingStub(operator.manager().channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)).withDeadlineAfter(Node.SOON);
        WatchRequest.Builder request = WatchRequest.newBuilder();
        request.addEntriesBuilder().setKind("network").setAction(WatchActionKind.WATCH_ACTION_CREATE);
        WatchMessage first = watches.watch(request.build()).next();
        assertThat(first.hasVersion()).isTrue();

        operator.runs("network create meanwhile");
        Iterator<WatchMessage> resumed = watches.watch(request.setResumeFrom(first.getVersion()).build());
        assertThat(resumed.next()).isEqualTo(first);
        assertThat(resumed.next().getEvents(0).getObject().getNetwork().getSpec().getAnnotations().getName())
                .isEqualTo("meanwhile");
    }
}
