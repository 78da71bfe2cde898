package io.osmia.dispatcher.internal.logs;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.dispatcher.TaskOutput;
import io.osmia.dispatcher.internal.CallSink;
import io.osmia.dispatcher.internal.CallerCheck;
import io.osmia.dispatcher.internal.LoopInbox;
import io.osmia.dispatcher.internal.Sink;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.StoreLoop;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.wire.swarmkit.ListenSubscriptionsRequest;
import io.osmia.wire.swarmkit.LogBrokerGrpc;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.PublishLogsMessage;
import io.osmia.wire.swarmkit.PublishLogsResponse;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.SubscriptionMessage;
import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** The log broker on the leader. Serves {@code LogBroker}, the side of the nodes. */
@Component(service = {BindableService.class, LogBrokerComponent.class, TaskOutput.class})
public final class LogBrokerComponent implements BindableService, TaskOutput {

    private final Store store;
    private final Broker broker;
    private final StoreLoop loop;
    private final LoopInbox inbox;
    private final Ids ids;

    @Activate
    public LogBrokerComponent(
            @Reference Leadership leadership, @Reference Store store, @Reference Clock clock, @Reference Ids ids) {
        this.store = store;
        this.ids = ids;
        // The loop uses the same clock.
        Clock steady = clock.steady();
        broker = new Broker(store.view(), steady::now);
        loop = new StoreLoop("log-broker", store, steady, broker);
        inbox = new LoopInbox("log broker", loop::post);
        loop.start();
    }

    @Override
    public ServerServiceDefinition bindService() {
        return new LogBrokerGrpc.LogBrokerImplBase() {
            @Override
            public void listenSubscriptions(
                    ListenSubscriptionsRequest request, StreamObserver<SubscriptionMessage> observer) {
                if (CallerCheck.known(observer)) {
                    listen(Caller.current().nodeId(), observer);
                }
            }

            @Override
            public StreamObserver<PublishLogsMessage> publishLogs(StreamObserver<PublishLogsResponse> observer) {
                return CallerCheck.known(observer)
                        ? new PublishLogsObserver(Caller.current().nodeId(), observer, broker::subscription,
                                LogBrokerComponent.this::ended)
                        : new Ignored();
            }
        }.bindService();
    }

    /** The {@code Logs} service for clients, for the other component of this package. */
    BindableService logs() {
        return new LogsGrpc.LogsImplBase() {
            @Override
            public void subscribeLogs(SubscribeLogsRequest request, StreamObserver<SubscribeLogsMessage> observer) {
                if (!request.hasSelector()) {
                    refuse(observer, "log selector must be provided");
                } else if (isEmpty(request.getSelector())) {
                    refuse(observer, "log selector must not be empty");
                } else if (!isOwn(request.getSelector())) {
                    observer.onError(Status.NOT_FOUND
                            .withDescription("log selector must name only services and tasks of your teams")
                            .asRuntimeException());
                } else {
                    subscribe(request, observer);
                }
            }
        };
    }

    @Override
    public List<String> lastLines(String taskId) {
        CollectedLines lines = new CollectedLines();
        subscribe(SubscribeLogsRequest.newBuilder().setSelector(LogSelector.newBuilder().addTaskIds(taskId))
                .setOptions(LogSubscriptionOptions.newBuilder().setTail(-1L - CollectedLines.MOST)).build(), lines);
        return lines.await(Duration.ofSeconds(2));
    }

    private boolean isOwn(LogSelector selector) {
        View view = store.view();
        TeamScope scope = TeamScope.of(view, Caller.currentRole());
        return (!scope.limited() || selector.getNodeIdsCount() == 0)
                && selector.getServiceIdsList().stream().allMatch(id -> scope.owns(view, Table.SERVICES, id))
                && selector.getTaskIdsList().stream().allMatch(id -> scope.owns(view, Table.TASKS, id));
    }

    private static boolean isEmpty(LogSelector selector) {
        return selector.getServiceIdsCount() + selector.getNodeIdsCount() + selector.getTaskIdsCount() == 0;
    }

    private static void refuse(StreamObserver<?> observer, String why) {
        observer.onError(Status.INVALID_ARGUMENT.withDescription(why).asRuntimeException());
    }

    private void ended(LogSubscription subscription, String nodeId, String reason) {
        loop.post(() -> broker.ended(subscription, nodeId, reason));
    }

    private void listen(String nodeId, StreamObserver<SubscriptionMessage> observer) {
        // An empty message is enough when the node can take more: after each one the loop sends what is due.
        Sink<SubscriptionMessage> sink = new CallSink<>(
                observer, () -> loop.post(() -> {}), gone -> loop.post(() -> broker.gone(nodeId, gone)));
        if (!inbox.post(() -> broker.listen(nodeId, sink))) {
            sink.end(Broker.STOPPED);
        }
    }

    private void subscribe(SubscribeLogsRequest request, StreamObserver<SubscribeLogsMessage> observer) {
        String id = ids.next();
        ClientStream client = new ClientStream(observer, () -> loop.post(() -> broker.unsubscribe(id)));
        if (!inbox.post(() -> broker.subscribe(id, request, client, store.view()))) {
            client.end(Broker.STOPPED);
        }
    }

    /** Discards the remaining messages of a refused call. */
    private static final class Ignored implements StreamObserver<PublishLogsMessage> {

        @Override
        public void onNext(PublishLogsMessage message) {
            // the call was refused already
        }

        @Override
        public void onError(Throwable cancelled) {
            // the call was refused already
        }

        @Override
        public void onCompleted() {
            // the call was refused already
        }
    }

    @Deactivate
    public void stop() {
        inbox.close(broker::stop);
        loop.close();
    }
}
