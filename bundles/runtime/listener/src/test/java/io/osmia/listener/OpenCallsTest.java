package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Channel;
import io.grpc.Status;
import io.osmia.roles.Credentials;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.WatchMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule 7.9.6. */
class OpenCallsTest extends TwoManagers {

    private final HeldWatches watches = new HeldWatches();

    @BeforeEach
    void offerWatches() {
        leader.offer(watches);
    }

    private Channel operator() throws Exception {
        return leader.withCertificate("olaf", Credentials.OPERATOR_NAME, ListenerFixture.CLUSTER);
    }

    private void assertEnded(ReceivedCall<?, ?> call, String reason) throws Exception {
        assertThat(call.status().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(call.status().getDescription()).contains(reason);
        assertThat(watches.cancelled.tryAcquire(60, TimeUnit.SECONDS)).as("the handler is told").isTrue();
    }

    @Test
    void noMessagePassesAfterARevocation() throws Exception {
        var watch = HeldWatches.open(operator()).read();
        var handler = watches.next();
        handler.onNext(WatchMessage.getDefaultInstance());
        leader.services.addStore(new BlacklistingStore("olaf"));
        handler.onNext(WatchMessage.getDefaultInstance());

        assertEnded(watch, "olaf was removed");
        assertThat(watch.messages).hasSize(1);
    }

    @Test
    void aSilentCallEndsWhenItsCertificateExpires() throws Exception {
        var watch = HeldWatches.open(operator()).read();
        watches.next();
        leader.now = leader.now.plus(Duration.ofDays(2));
        assertEnded(watch, "has expired");
    }

    @Test
    void moreSilentCallsThanOneSecondChecksEndToo() throws Exception {
        Channel manager = leader.withCertificate("m2", Credentials.MANAGER_NAME, ListenerFixture.CLUSTER);
        Channel operator = operator();
        List<ReceivedCall<?, ?>> revoked = new ArrayList<>();
        for (int i = 0; i < 4_000; i++) {
            if (i % 100 == 0) {
                revoked.add(HeldWatches.open(operator).read());
            } else {
                HeldWatches.open(manager).read();
            }
            watches.next();
        }

        leader.services.addStore(new BlacklistingStore("olaf"));

        for (ReceivedCall<?, ?> call : revoked) {
            assertEnded(call, "olaf was removed");
        }
    }

    @Test
    void theCallsOfAManagerEndWithItsDemotion() throws Exception {
        var watch = HeldWatches.open(leader.withCertificate("m2", Credentials.MANAGER_NAME, ListenerFixture.CLUSTER))
                .read();
        watches.next();
        leader.services.addStore(new BlacklistingStore().with(Node.newBuilder().setId("m2").build()));
        assertEnded(watch, "was demoted");
    }

    @Test
    void aRequestThatWasHeldBackUntilAfterARevocationIsNotCarriedOut() throws Exception {
        Channel operator = operator();
        var held = new ReceivedCall<>(operator, ControlGrpc.getCreateSecretMethod()).read();
        control(operator).createSecret(secret("before"));
        leader.services.addStore(new BlacklistingStore("olaf"));

        assertThat(held.send(secret("after")).status().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        assertThat(names).containsExactly("before");
    }
}
