package io.osmia.client;

import static io.osmia.client.FakeManager.spec;
import static io.osmia.wire.swarmkit.WatchActionKind.WATCH_ACTION_CREATE;
import static io.osmia.wire.swarmkit.WatchActionKind.WATCH_ACTION_UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import io.grpc.Status;
import io.osmia.client.Event.Action;
import io.osmia.client.FakeManager.Watch;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchMessage;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ObjectWatchTest {

    @AutoClose
    private final FakeManager manager = new FakeManager();
    @AutoClose
    private final Stream<Event<Service>> stream = manager.client().services().watch();
    private final Iterator<Event<Service>> events = stream.iterator();

    private Watch confirmed() throws InterruptedException {
        Watch watch = manager.watches.take();
        watch.answers().onNext(WatchMessage.getDefaultInstance());
        return watch;
    }

    private static void send(Watch watch, WatchActionKind action, Service service) {
        WatchMessage.Builder message = WatchMessage.newBuilder().setVersion(service.getMeta().getVersion());
        message.addEventsBuilder().setAction(action).getObjectBuilder().setService(service);
        watch.answers().onNext(message.build());
    }

    @Test
    void changesFollowTheListWithoutRepeatingItAndResumeAfterABreak() throws InterruptedException {
        Service old = manager.store(spec("web", 1));
        Service listed = manager.store(spec("web", 2));
        Watch first = confirmed();
        assertThat(events.next()).isEqualTo(new Event<>(Action.CREATED, listed));
        send(first, WATCH_ACTION_CREATE, old);
        send(first, WATCH_ACTION_UPDATE, listed);
        first.answers().onError(Status.UNAVAILABLE.asException());

        Watch second = confirmed();
        assertThat(second.request().getResumeFrom()).isEqualTo(listed.getMeta().getVersion());
        Service newer = manager.store(spec("web", 3));
        send(second, WATCH_ACTION_UPDATE, newer);
        assertThat(events.next()).isEqualTo(new Event<>(Action.UPDATED, newer));
    }

    @Test
    void changesBeyondTheHistoryAreFoundByANewList() throws InterruptedException {
        Service gone = manager.store(spec("gone", 1));
        manager.store(spec("same", 1));
        Service web = manager.store(spec("web", 1));
        Watch first = confirmed();
        Stream.of(1, 2, 3).forEach(_ -> events.next());
        send(first, WATCH_ACTION_CREATE, web);
        manager.services.remove(gone.getId());
        Service changed = manager.store(spec("web", 2));
        first.answers().onError(Status.OUT_OF_RANGE.asException());

        assertThat(confirmed().request().hasResumeFrom()).isFalse();
        assertThat(events.next()).isEqualTo(new Event<>(Action.REMOVED, gone));
        assertThat(events.next()).isEqualTo(new Event<>(Action.UPDATED, changed));
    }

    @Test
    void closingEndsAWaitingReaderAndTheCall() throws InterruptedException {
        Watch watch = confirmed();
        CompletableFuture<Boolean> more = CompletableFuture.supplyAsync(events::hasNext);
        stream.close();
        assertThat(more.join()).isFalse();
        await().atMost(Duration.ofMinutes(1)).until(watch.answers()::isCancelled);
    }

    @Test
    void aRefusalReachesTheReader() throws InterruptedException {
        manager.watches.take().answers().onError(Status.PERMISSION_DENIED.asException());
        assertThatThrownBy(events::hasNext).hasMessage("PERMISSION_DENIED");
    }
}
