package io.osmia.control.internal.watch;

import static io.osmia.control.internal.watch.WatchedStore.refusal;
import static io.osmia.control.internal.watch.WatchedStore.service;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.osmia.control.internal.watch.WatchedStore.Manager;
import io.osmia.store.Table;
import io.osmia.wire.osmia.ListChangesResponse;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The Watch service over a store without replication, through gRPC within the process. */
class WatchServerTest {

    private final WatchedStore store = new WatchedStore();

    @AfterEach
    void close() throws Exception {
        store.close();
    }

    private static Config config(String id, int bytes) {
        Config.Builder config = Config.newBuilder().setId(id);
        config.getSpecBuilder().setData(ByteString.copyFrom(new byte[bytes])).getAnnotationsBuilder().setName(id);
        return config.build();
    }

    private static WatchRequest from(long version) {
        return WatchRequest.newBuilder().setResumeFrom(Version.newBuilder().setIndex(version)).build();
    }

    @Test
    @DisplayName("rules 9.2.2, 9.2.3")
    void eachCommitIsOneMessageWithItsChangesInOrder() throws IOException {
        store.create(Table.SERVICES, service("before"));
        Iterator<WatchMessage> messages = store.manager().watch(WatchRequest.getDefaultInstance());
        Service former = store.view().get(Table.SERVICES, "before");
        store.commit(tx -> {
            tx.create(Table.SERVICES, service("s1"));
            tx.update(Table.SERVICES, former);
            tx.delete(Table.SERVICES, "s1");
        });
        store.create(Table.SERVICES, service("s2"));

        WatchMessage first = messages.next();
        assertThat(first.getVersion().getIndex()).isEqualTo(2);
        assertThat(first.getEventsList())
                .extracting(event -> event.getAction() + " " + event.getObject().getService().getId())
                .containsExactly("WATCH_ACTION_CREATE s1", "WATCH_ACTION_UPDATE before", "WATCH_ACTION_REMOVE s1");
        assertThat(first.getEventsList()).noneMatch(WatchMessage.Event::hasOldObject);
        assertThat(first.getEvents(1).getObject().getService())
                .isEqualTo(store.view().get(Table.SERVICES, "before"));
        assertThat(messages.next().getVersion().getIndex()).isEqualTo(3);
    }

    @Test
    @DisplayName("rule 9.2.6")
    void updatesComeWithTheFormerObjectIfWanted() throws IOException {
        Iterator<WatchMessage> messages =
                store.manager().watch(WatchRequest.newBuilder().setIncludeOldObject(true).build());
        store.create(Table.SERVICES, service("s1"));
        Service former = store.view().get(Table.SERVICES, "s1");
        store.commit(tx -> tx.update(Table.SERVICES, former));
        assertThat(messages.next().getEvents(0).hasOldObject()).isFalse();
        assertThat(messages.next().getEvents(0).getOldObject().getService()).isEqualTo(former);
        store.commit(tx -> tx.delete(Table.SERVICES, "s1"));
        assertThat(messages.next().getEvents(0).hasOldObject()).isFalse();
    }

    @Test
    void secretsStayHere() throws IOException {
        Iterator<WatchMessage> messages =
                store.manager().watch(WatchRequest.newBuilder().setIncludeOldObject(true).build());
        ByteString hidden = ByteString.copyFromUtf8("hush");
        Secret.Builder secret = Secret.newBuilder().setId("x1");
        secret.getSpecBuilder().setData(hidden).getAnnotationsBuilder().setName("x");
        Cluster.Builder cluster = Cluster.newBuilder().setId("c1");
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default");
        cluster.getRootCaBuilder().setCaKey(hidden);
        cluster.addUnlockKeysBuilder().setKey(hidden);
        store.commit(tx -> {
            tx.update(Table.SECRETS, tx.create(Table.SECRETS, secret.build()));
            tx.update(Table.CLUSTERS, tx.create(Table.CLUSTERS, cluster.build()));
            tx.delete(Table.SECRETS, "x1");
        });
        WatchMessage message = messages.next();
        assertThat(message.getEventsList()).hasSize(5);
        assertThat(message.toString()).contains("x1", "default", "old_object").doesNotContain("hush");
    }

    @Test
    @DisplayName("rule 9.2.7")
    void aWatchContinuesFromAnEarlierVersion() throws IOException {
        store.create(Table.SERVICES, service("s1"));
        Manager manager = store.manager();
        for (int i = 2; i <= 5; i++) {
            store.create(Table.SERVICES, service("s" + i));
        }
        Iterator<WatchMessage> messages = manager.watch(from(3));
        store.create(Table.SERVICES, service("s6"));
        assertThat(Stream.generate(messages::next).limit(3).map(message -> message.getVersion().getIndex()))
                .containsExactly(4L, 5L, 6L);
        assertThat(manager.watch(from(1)).next().getVersion().getIndex()).isEqualTo(2);
        assertThat(manager.refusal(from(0))).isEqualTo("OUT_OF_RANGE: requested index is unavailable due to compaction:"
                + " of the changes after version 0 this manager only has those after 1;"
                + " watch without resume_from, then list the objects");
    }

    @Test
    void aManagerThatIsBehindCatchesUpFirst() throws IOException {
        Manager manager = store.manager();
        Iterator<WatchMessage> messages = manager.call(from(2));
        store.create(Table.SERVICES, service("s1"));
        store.create(Table.SERVICES, service("s2"));
        assertThat(messages.next()).isEqualTo(WatchMessage.getDefaultInstance());
        store.create(Table.SERVICES, service("s3"));
        assertThat(messages.next().getVersion().getIndex()).isEqualTo(3);
    }

    @Test
    @DisplayName("rule 9.2.7")
    void aVersionThatDoesNotComeIsRefused() throws IOException {
        Manager manager = store.manager(WatchedStore.LARGE, Duration.ofMillis(1));
        assertThat(manager.refusal(from(9))).startsWith("OUT_OF_RANGE: last version is out of bounds: ")
                .contains("version 9;");
        assertThat(manager.refusal(from(-1))).contains("version 18446744073709551615;");
    }

    /** A client that takes messages only when it is told to. */
    private static final class Slow implements ClientResponseObserver<WatchRequest, WatchMessage> {

        final BlockingQueue<Object> got = new LinkedBlockingQueue<>();
        private @Nullable ClientCallStreamObserver<WatchRequest> call;

        @Override
        public void beforeStart(ClientCallStreamObserver<WatchRequest> stream) {
            stream.disableAutoRequestWithInitial(1);
            call = stream;
        }

        void take(int count) {
            Objects.requireNonNull(call).request(count);
        }

        @Override
        public void onNext(WatchMessage message) {
            got.add(message);
        }

        @Override
        public void onError(Throwable failure) {
            got.add(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            got.add(Status.OK);
        }

        Object next() throws InterruptedException {
            Object next = got.poll(30, TimeUnit.SECONDS);
            assertThat(next).as("nothing comes").isNotNull();
            return next;
        }
    }

    @Test
    void aSlowReaderHoldsUpNobodyAndLearnsThatItMissedChanges() throws Exception {
        Manager manager = store.manager(1, Duration.ofSeconds(30)); // room for a single commit
        Slow slow = new Slow();
        WatchGrpc.newStub(manager.channel()).watch(WatchRequest.getDefaultInstance(), slow);
        assertThat(slow.next()).isEqualTo(WatchMessage.getDefaultInstance());
        for (int i = 1; i <= 50; i++) {
            Iterator<WatchMessage> quick = manager.watch(WatchRequest.getDefaultInstance());
            store.create(Table.SERVICES, service("s" + i));
            assertThat(quick.next().getVersion().getIndex()).isEqualTo(i);
        }
        slow.take(100);
        Object last = slow.next();
        while (last instanceof WatchMessage) {
            last = slow.next();
        }
        assertThat(last).isInstanceOfSatisfying(Status.class, status -> {
            assertThat(status.getCode()).isEqualTo(Status.Code.OUT_OF_RANGE);
            assertThat(status.getDescription()).contains("only has those after 49", "list the objects");
        });
    }

    @Test
    @DisplayName("rule 9.2.9")
    void aLargeCommitIsSeveralMessagesAndTheLastHasTheVersion() throws IOException {
        int count = 5;
        for (int i = 0; i < count; i++) {
            store.create(Table.CONFIGS, config("c" + i, 700_000));
        }
        Iterator<WatchMessage> messages = store.manager().watch(WatchRequest.getDefaultInstance());
        store.commit(tx -> {
            for (int i = 0; i < count; i++) {
                tx.delete(Table.CONFIGS, "c" + i);
            }
        });
        for (int i = 0; i < count; i++) {
            WatchMessage message = messages.next();
            assertThat(message.getEventsList()).singleElement()
                    .extracting(event -> event.getObject().getConfig().getId()).isEqualTo("c" + i);
            assertThat(message.hasVersion()).isEqualTo(i == count - 1);
        }
    }

    @Test
    void aManagerThatStopsSaysSo() throws IOException {
        Manager manager = store.manager();
        Iterator<WatchMessage> messages = manager.watch(WatchRequest.getDefaultInstance());
        manager.service().stop();
        assertThat(refusal(messages)).startsWith("UNAVAILABLE: this manager is stopping");
        assertThat(manager.refusal(WatchRequest.getDefaultInstance()))
                .startsWith("UNAVAILABLE: this manager is stopping");
    }

    @Test
    void whoGoesAwayIsForgotten() throws Exception {
        Manager manager = store.manager();
        Slow client = new Slow();
        WatchGrpc.newStub(manager.channel()).watch(WatchRequest.getDefaultInstance(), client);
        assertThat(client.next()).isEqualTo(WatchMessage.getDefaultInstance());
        assertThat(manager.service().calls()).isEqualTo(1);
        Objects.requireNonNull(client.call).cancel("enough", null);
        Instant bound = Instant.now().plusSeconds(30);
        while (manager.service().calls() > 0 && Instant.now().isBefore(bound)) {
            Thread.onSpinWait();
        }
        assertThat(manager.service().calls()).isZero();
    }

    @Test
    @DisplayName("rule 9.2.10")
    void aListHasTheLatestChangesThatFitAndAWatchContinuesIt() throws IOException {
        WatchedStore.Manager manager = store.manager(1 << 30, Duration.ofSeconds(30));
        for (String id : List.of("a", "b", "c", "d")) {
            store.create(Table.CONFIGS, config(id, 900_000));
        }
        ListChangesResponse list = manager.service().list(WatchRequest.getDefaultInstance());
        store.create(Table.CONFIGS, config("e", 1));

        assertThat(list.getChangesList()).map(change -> change.getEvent().getObject().getConfig().getId())
                .containsExactly("b", "c", "d");
        assertThat(
                manager.watch(from(list.getVersion().getIndex())).next().getEvents(0).getObject().getConfig().getId())
                .isEqualTo("e");
    }
}
