package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.listener.access.Quotas;
import io.osmia.roles.ApiUser;
import io.osmia.roles.Credentials;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.EngineInput;
import io.osmia.wire.osmia.EngineOutput;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.GetConfigRequest;
import io.osmia.wire.swarmkit.GetConfigResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.WatchMessage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rule 7.9.7. */
@Tag("slow")
class QuotasTest extends TwoManagers {

    /** A config that is larger than a client's flow control window. */
    private static final Config LARGE = Config.newBuilder()
            .setSpec(ConfigSpec.newBuilder().setData(ByteString.copyFrom(new byte[(int) Quotas.CALLER_BYTES + 1])))
            .build();

    private static final WatchMessage LARGE_EVENT = WatchMessage.newBuilder()
            .addEvents(WatchMessage.Event.newBuilder()
                    .setObject(io.osmia.wire.swarmkit.Object.newBuilder().setConfig(LARGE)))
            .build();

    private final HeldWatches watches = new HeldWatches();

    @BeforeEach
    void offerServices() {
        follower.offer(watches);
        follower.offer(new ControlGrpc.ControlImplBase() {
            @Override
            public void getConfig(GetConfigRequest request, StreamObserver<GetConfigResponse> answer) {
                answer.onNext(GetConfigResponse.newBuilder()
                        .setConfig(Config.newBuilder().setSpec(ConfigSpec.newBuilder()
                                .setData(LARGE.getSpec().getData().substring(0, 1_000_000))))
                        .build());
                answer.onCompleted();
            }
        });
    }

    private Channel viewer(String name) throws Exception {
        return follower.withCertificate(name, Credentials.VIEWER_NAME, ListenerFixture.CLUSTER);
    }

    @Test
    void theCallsOfAClientAreLimitedOverAllItsConnections() throws Exception {
        Channel anna = viewer("anna");
        var first = HeldWatches.open(anna);
        watches.next();
        for (int i = 1; i < Quotas.CLIENT_CALLS; i++) {
            HeldWatches.open(anna);
            watches.next();
        }
        Status refusal = HeldWatches.open(viewer("anna")).read().status();
        assertThat(refusal.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(refusal.getDescription()).startsWith("anna has 256 calls in progress");

        HeldWatches.open(viewer("berta"));
        watches.next();
        beat(follower.worker());
        assertThat(getConfig(follower.plain("localhost")).status().isOk()).isTrue();

        first.cancel();
        assertThat(watches.cancelled.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
        HeldWatches.open(anna);
        watches.next();
    }

    @Test
    void aCallToTheEngineOfEachNodeLocksNobodyOut() throws Exception {
        BlacklistingStore store = new BlacklistingStore();
        IntStream.range(0, 300).forEach(i -> store.with(Node.newBuilder().setId("n" + i).build()));
        leader.services.addStore(store);
        leader.offer(watches);
        Semaphore open = new Semaphore(0);
        leader.offer(new EnginesGrpc.EnginesImplBase() {
            @Override
            public StreamObserver<EngineInput> read(StreamObserver<EngineOutput> answers) {
                open.release();
                return new StreamObserver<>() {
                    @Override
                    public void onNext(EngineInput input) {}

                    @Override
                    public void onError(Throwable cause) {}

                    @Override
                    public void onCompleted() {}
                };
            }
        });
        Channel anna = leader.withCertificate("anna", Credentials.VIEWER_NAME, ListenerFixture.CLUSTER);

        IntStream.range(0, 256 + 4 * 300).forEach(_ -> new ReceivedCall<>(anna, EnginesGrpc.getReadMethod()));

        assertThat(open.tryAcquire(256 + 4 * 300, 30, TimeUnit.SECONDS)).isTrue();
        assertThat(new ReceivedCall<>(anna, EnginesGrpc.getReadMethod()).read().status().getDescription())
                .startsWith("anna, in its requests to engines, has 1456 calls");
        HeldWatches.open(anna);
        watches.next();
    }

    @Test
    void aClientThatDoesNotReadGetsNoFurtherLargeMessagesUntilItDoes() throws Exception {
        Channel anna = viewer("anna");
        var unread = HeldWatches.open(anna);
        var handler = watches.next();
        handler.onNext(LARGE_EVENT);

        var second = HeldWatches.open(anna).read();
        watches.next().onNext(LARGE_EVENT);
        assertThat(second.status().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(second.messages).isEmpty();
        assertThat(getConfig(viewer("berta")).status().isOk()).isTrue();

        unread.read();
        assertThat(unread.messages.poll(60, TimeUnit.SECONDS)).isNotNull();
        assertThat(getConfig(anna).status().isOk()).isTrue();
    }

    @Test
    void aClientThatReadsGetsMoreThanItsQuotaInParallel() throws Exception {
        // Without TLS, which on a busy machine takes longer than an answer waits.
        Channel anna = follower.as(new ApiUser.Named("anna", ClientRole.VIEWER, "test", ""));
        var calls = Stream.generate(() -> new ReceivedCall<>(anna, ControlGrpc.getGetConfigMethod()))
                .limit(24)
                .toList();
        calls.forEach(call -> call.send(GetConfigRequest.getDefaultInstance()));
        calls.forEach(ReceivedCall::read);

        for (var call : calls) {
            assertThat(call.status().getCode()).isEqualTo(Status.Code.OK);
        }
    }

    private static ReceivedCall<GetConfigRequest, GetConfigResponse> getConfig(Channel channel) {
        return new ReceivedCall<>(channel, ControlGrpc.getGetConfigMethod())
                .send(GetConfigRequest.getDefaultInstance())
                .read();
    }
}
