package io.osmia.listener;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.osmia.ca.root.RootCa;
import io.osmia.listener.services.ListenerKind;
import io.osmia.roles.Credentials;
import io.osmia.store.StoreException;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateSecretResponse;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.HeartbeatRequest;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.SessionRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Rule 8.8: calls that a follower forwards to the leader, and their answers. */
class ForwardingTest extends TwoManagers {

    @Test
    void aFollowerPassesAWriteOnAndTheAnswerBack() throws Exception {
        assertThat(control(follower.manager()).createSecret(secret("a")).getSecret().getId()).isEqualTo("s1");

        refuses(
                () -> control(follower.manager()).createSecret(secret("refused")),
                "ALREADY_EXISTS: secret refused already exists");
        assertThat(calls).hasValue(2);
    }

    /** Rule 8.8.6: the status looks like that of a failed connection, but it comes from the leader. */
    @Test
    void aWriteOfUnknownOutcomeIsNotMadeTwice() throws Exception {
        refuses(
                () -> control(follower.manager()).createSecret(secret("unknown")),
                "UNAVAILABLE: " + StoreException.Reason.OUTCOME_UNKNOWN.text());
        assertThat(calls).hasValue(1);
    }

    @Test
    void theLeaderKnowsTheCallerByItsOwnName() throws Exception {
        beat(follower.worker());

        assertThat(caller.get().nodeId()).isEqualTo("someworker000000000000000");
        assertThat(caller.get().role()).isEqualTo("swarm-worker");
        assertThat(caller.get().organization()).isEqualTo(ListenerFixture.CLUSTER);
        assertThat(caller.get().forwarded()).isTrue();
        assertThat(caller.get().remoteAddress()).startsWith("127.0.0.1:");
    }

    @Test
    @DisplayName("rule 8.8.2")
    void callsFromTheLocalSocketComeFromTheFollowerItself() {
        control(follower.plain("localhost")).createSecret(secret("a"));

        assertThat(caller.get().nodeId()).isEqualTo(FOLLOWER);
        assertThat(caller.get().role()).isEqualTo("swarm-manager");
        assertThat(caller.get().forwarded()).isFalse();
    }

    @Test
    @DisplayName("rule 7.9.4")
    void whatACallerSaysOfItselfIsOverwritten() throws Exception {
        var forged = with(
                DispatcherGrpc.newBlockingStub(follower.plain("localhost")),
                "forwarded_cert", "true",
                "forwarded_cert_cn", "somebodyelse",
                "forwarded_cert_org", ListenerFixture.CLUSTER,
                "forwarded_cert_ou", "swarm-worker");

        forged.heartbeat(HeartbeatRequest.getDefaultInstance());

        assertThat(caller.get().nodeId()).isEqualTo(FOLLOWER);
    }

    @Test
    @DisplayName("rule 8.8.4")
    void aCallIsPassedOnOnlyOnce() throws Exception {
        var redirected = with(control(follower.manager()), "redirect", "10.0.0.1:5");

        refuses(
                () -> redirected.createSecret(secret("a")),
                "RESOURCE_EXHAUSTED: more than one redirect to leader from: [10.0.0.1:5]");
        assertThat(calls).hasValue(0);
    }

    @Test
    void aFollowerWaitsForALeader() throws Exception {
        membership.nobodyLeads();
        CompletableFuture<CreateSecretResponse> answer = CompletableFuture.supplyAsync(
                () -> control(follower.plain("localhost")).createSecret(secret("a")));
        assertThat(calls).hasValue(0);

        membership.leads(ListenerFixture.NODE, leader.bound().remoteAddress());

        assertThat(answer.get(10, TimeUnit.SECONDS).getSecret().getId()).isEqualTo("s1");
    }

    @Test
    @DisplayName("rule 8.8.6: who became leader meanwhile answers itself")
    void aManagerThatBecomesLeaderMeanwhileAnswersItself() throws Exception {
        membership.nobodyLeads();
        CompletableFuture<CreateSecretResponse> answer = CompletableFuture.supplyAsync(
                () -> control(follower.plain("localhost")).createSecret(secret("a")));

        follower.offer(new Writes());
        membership.leads(FOLLOWER, follower.bound().remoteAddress());

        assertThat(answer.get(10, TimeUnit.SECONDS).getSecret().getId()).isEqualTo("s1");
        assertThat(caller.get().nodeId()).isEqualTo(FOLLOWER);
    }

    @Test
    void aCallThatNeverLeftIsMadeAgainAtTheNextLeader() throws Exception {
        membership.leads("deadmanager00000000000001", "127.0.0.1:" + closedPort());
        CompletableFuture<CreateSecretResponse> answer = CompletableFuture.supplyAsync(
                () -> control(follower.plain("localhost")).createSecret(secret("a")));
        refuses(
                () -> control(follower.plain("localhost"))
                        .withDeadlineAfter(300, TimeUnit.MILLISECONDS)
                        .createSecret(secret("late")),
                null);

        membership.leads(ListenerFixture.NODE, leader.bound().remoteAddress());

        assertThat(answer.get(10, TimeUnit.SECONDS).getSecret().getId()).isEqualTo("s1");
        // The abandoned call may still have reached the leader.
        assertThat(names).containsOnlyOnce("a");
    }

    @Test
    void aNewSessionWaitsForTheNextLeader() throws Exception {
        leader.services.removeService(leader.services.offers(ListenerKind.LOCAL).getLast().service());
        leader.offer(new DispatcherGrpc.DispatcherImplBase() {
            @Override
            public void session(SessionRequest request, StreamObserver<SessionMessage> answer) {
                answer.onNext(SessionMessage.newBuilder().setSessionId("one").build());
            }
        });
        membership.leads("deadmanager00000000000001", "127.0.0.1:" + closedPort());
        var dispatcher = DispatcherGrpc.newBlockingStub(follower.plain("localhost"));
        var waiting = dispatcher.withDeadlineAfter(30, TimeUnit.SECONDS).session(SessionRequest.getDefaultInstance());
        refuses(() -> dispatcher.withDeadlineAfter(300, TimeUnit.MILLISECONDS)
                .session(SessionRequest.getDefaultInstance()).next(), null);

        membership.leads(ListenerFixture.NODE, leader.bound().remoteAddress());

        assertThat(waiting.next().getSessionId()).isEqualTo("one");
    }

    /** The leader checks the connection's certificate at each call. */
    @Test
    void aConnectionDoesNotOutliveItsCertificate() {
        AtomicReference<Instant> issued = new AtomicReference<>(Instant.now().minus(Duration.ofHours(23)));
        follower.services.addChannels((address, name) -> connect(issued.get()));
        control(follower.plain("localhost")).createSecret(secret("a"));

        issued.set(Instant.now());
        String roots = new String(follower.certificates.rootPem(), US_ASCII)
                + new String(RootCa.create(Instant.now()).certificatePem(), US_ASCII);
        follower.certificates.trust(roots.getBytes(US_ASCII));
        leader.now = leader.now.plus(Duration.ofHours(2));

        control(follower.plain("localhost")).createSecret(secret("b"));
        assertThat(names).containsExactly("a", "b");
    }

    /** A connection of the follower, whose certificate is valid for a day. */
    private ManagedChannel connect(Instant issued) {
        try {
            return leader.withCertificate(
                    leader.root, FOLLOWER, Credentials.MANAGER_NAME, ListenerFixture.CLUSTER, issued);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static int closedPort() throws Exception {
        try (java.net.ServerSocket free = new java.net.ServerSocket(0)) {
            return free.getLocalPort();
        }
    }

    @Test
    void aWriteWhoseAnswerIsLostIsNotMadeTwiceAndSaysSo() throws Exception {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        ControlGrpc.ControlImplBase silent = new ControlGrpc.ControlImplBase() {
            @Override
            public void removeSecret(
                    io.osmia.wire.swarmkit.RemoveSecretRequest request,
                    StreamObserver<io.osmia.wire.swarmkit.RemoveSecretResponse> answer) {
                calls.incrementAndGet();
                entered.complete(null); // and never answers
            }
        };
        leader.services.removeService(leader.services.offers(ListenerKind.LOCAL).getFirst().service());
        leader.offer(silent);
        var answer = ControlGrpc.newFutureStub(follower.plain("localhost"))
                .removeSecret(io.osmia.wire.swarmkit.RemoveSecretRequest.getDefaultInstance());
        entered.get(10, TimeUnit.SECONDS);

        membership.leads("thirdmanager0000000000001", "127.0.0.1:" + closedPort());

        assertThatThrownBy(() -> answer.get(10, TimeUnit.SECONDS))
                .hasMessageContaining("UNAVAILABLE")
                .hasMessageContaining("whether Control.RemoveSecret was carried out is unknown");
        assertThat(calls).hasValue(1);
    }
}
