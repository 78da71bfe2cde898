package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.osmia.listener.audit.AuditFile;
import io.osmia.roles.Credentials;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AuditGrpc;
import io.osmia.wire.osmia.AuditRecord;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.CountContainersRequest;
import io.osmia.wire.osmia.ListAuditRecordsRequest;
import io.osmia.wire.osmia.ListAuditRecordsResponse;
import io.osmia.wire.osmia.RefreshContainerRequest;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rule 7.9.8. */
class AuditTest extends TwoManagers {

    private static ListAuditRecordsResponse list(ListenerFixture manager, ListAuditRecordsRequest.Builder request) {
        return AuditGrpc.newBlockingStub(manager.plain("localhost")).listAuditRecords(request.build());
    }

    private List<String> lines(ListAuditRecordsRequest.Builder request) {
        return list(follower, request).getRecordsList().stream()
                .map(one -> String.join(" ", one.getName(), one.getWay(), one.getMethod(), one.getObject(),
                        one.getResult(), one.getManager().equals(FOLLOWER) ? "follower" : "leader"))
                .toList();
    }

    @Test
    void eachChangeAndRefusalIsRecordedOnceAndWithoutSecretData() throws Exception {
        CreateSecretRequest.Builder request = secret("pw").toBuilder();
        request.getSpecBuilder().setData(ByteString.copyFromUtf8("hunter2"));
        control(follower.withCertificate("olaf", Credentials.OPERATOR_NAME, ListenerFixture.CLUSTER))
                .createSecret(request.build());
        leader.now = follower.now.plusSeconds(1);
        refuses(() -> control(leader.plain("localhost")).createSecret(secret("refused")), null);
        refuses(() -> control(leader.withCertificate("anna", Credentials.VIEWER_NAME, ListenerFixture.CLUSTER))
                .createSecret(secret("other")), null);
        beat(leader.worker());

        assertThat(lines(ListAuditRecordsRequest.newBuilder())).containsExactly(
                "olaf tls Control.CreateSecret pw OK follower",
                "administrator socket Control.CreateSecret refused ALREADY_EXISTS leader",
                "anna tls Control.CreateSecret  PERMISSION_DENIED leader");
        assertThat(lines(ListAuditRecordsRequest.newBuilder().setLimit(1))).singleElement().asString().contains("anna");
        assertThat(lines(ListAuditRecordsRequest.newBuilder().setName("olaf"))).hasSize(1);
        assertThat(lines(ListAuditRecordsRequest.newBuilder().setChangesOnly(true))).hasSize(2);
        assertThat(lines(ListAuditRecordsRequest.newBuilder().setObject("pw"))).hasSize(1);
        assertThat(lines(ListAuditRecordsRequest.newBuilder().setSince(Times.of(leader.now)))).hasSize(2);
        assertThat(Files.readString(follower.state.resolve("audit/changes-operator.jsonl")))
                .hasLineCount(1)
                .doesNotContain("hunter2", "aHVudGVy");
        assertThat(Files.readString(leader.state.resolve("audit/refusals-viewer.jsonl"))).hasLineCount(1);
    }

    @Test
    void callersWithOtherRightsShareNoFile() throws Exception {
        leader.services.addStore(new BlacklistingStore("revoked"));
        for (Channel caller : List.of(leader.plain("localhost"), operator("olaf"), operator("revoked"), leader.worker(),
                leader.withCertificate("anna", Credentials.VIEWER_NAME, ListenerFixture.CLUSTER))) {
            refuses(() -> control(caller).createSecret(secret("refused")), null);
        }
        assertThat(lines(ListAuditRecordsRequest.newBuilder())).hasSize(5);

        assertThat(leader.state.resolve("audit").toFile().list()).containsExactlyInAnyOrder("changes.jsonl",
                "changes-operator.jsonl", "refusals-anonymous.jsonl", "refusals-worker.jsonl", "refusals-viewer.jsonl");
    }

    private Channel operator(String name) throws Exception {
        return leader.withCertificate(name, Credentials.OPERATOR_NAME, ListenerFixture.CLUSTER);
    }

    @Test
    void readsAreNotRecordedWhateverTheirNames() {
        Channel local = leader.plain("localhost");
        refuses(() -> ContainersGrpc.newBlockingStub(local)
                .countContainers(CountContainersRequest.getDefaultInstance()), null);
        refuses(() -> ContainersGrpc.newBlockingStub(local)
                .refreshContainer(RefreshContainerRequest.getDefaultInstance()), null);

        assertThat(lines(ListAuditRecordsRequest.newBuilder())).isEmpty();
    }

    /** A named pipe stands for the disk: opening it blocks until it has a reader. */
    @Test
    void aRefusalDoesNotWaitForTheDisk() throws Exception {
        Path pipe = Files.createDirectories(leader.state.resolve("audit")).resolve("refusals-worker.jsonl");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();

        Throwable answer = catchThrowable(
                () -> control(leader.worker()).withDeadlineAfter(Duration.ofSeconds(10)).createSecret(secret("any")));

        try (BufferedReader disk = Files.newBufferedReader(pipe)) {
            assertThat(disk.readLine()).contains("PERMISSION_DENIED");
        }
        assertThat(answer).hasMessageStartingWith("PERMISSION_DENIED");
    }

    @Test
    void aManagerThatDoesNotAnswerIsNamed() {
        leader.stopListeners();
        assertThat(list(follower, ListAuditRecordsRequest.newBuilder()).getMissingManagersList())
                .containsExactly(ListenerFixture.NODE);
    }

    @Test
    void theFilesKeepTheirLimitAndSurviveADamagedLine() throws Exception {
        Path path = Files.writeString(directory.resolve("records"), "{\"name\":\"cut o");
        List<String> names = new ArrayList<>();
        try (AuditFile file = new AuditFile(path, 45)) {
            file.add(AuditRecord.newBuilder().setName("a").build());
            file.read(record -> names.add(record.getName()));
            assertThat(names).containsExactly("a");

            "bcdefghi".chars().forEach(c -> file.add(AuditRecord.newBuilder().setName(Character.toString(c)).build()));
            names.clear();
            file.read(record -> names.add(record.getName()));
        }
        assertThat(names).containsExactly("f", "g", "h", "i");
    }
}
