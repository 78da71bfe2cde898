package io.osmia.listener;

import io.grpc.Channel;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A watch service that hands its calls to the test. */
final class HeldWatches extends WatchGrpc.WatchImplBase {

    private final BlockingQueue<ServerCallStreamObserver<WatchMessage>> calls = new LinkedBlockingQueue<>();
    final Semaphore cancelled = new Semaphore(0);

    @Override
    public void watch(WatchRequest request, StreamObserver<WatchMessage> observer) {
        ServerCallStreamObserver<WatchMessage> call = (ServerCallStreamObserver<WatchMessage>) observer;
        call.setOnCancelHandler(cancelled::release);
        calls.add(call);
    }

    ServerCallStreamObserver<WatchMessage> next() throws InterruptedException {
        return Objects.requireNonNull(calls.poll(60, TimeUnit.SECONDS), "no call has arrived");
    }

    static ReceivedCall<WatchRequest, WatchMessage> open(Channel channel) {
        return new ReceivedCall<>(channel, WatchGrpc.getWatchMethod()).send(WatchRequest.getDefaultInstance());
    }
}
