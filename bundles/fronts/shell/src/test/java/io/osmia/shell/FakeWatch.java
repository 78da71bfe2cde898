package io.osmia.shell;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A Watch service that sends the events which the test supplies. */
final class FakeWatch extends WatchGrpc.WatchImplBase {

    final List<WatchRequest> requests = new CopyOnWriteArrayList<>();
    final List<WatchMessage> messages = new CopyOnWriteArrayList<>();
    /** The status that ends the stream; OK keeps the stream open. */
    volatile Status end = Status.UNAVAILABLE.withDescription("this manager is stopping; try again");

    @Override
    public void watch(WatchRequest request, StreamObserver<WatchMessage> observer) {
        requests.add(request);
        observer.onNext(WatchMessage.getDefaultInstance());
        messages.forEach(observer::onNext);
        if (!end.isOk()) {
            observer.onError(end.asRuntimeException());
        }
    }
}
