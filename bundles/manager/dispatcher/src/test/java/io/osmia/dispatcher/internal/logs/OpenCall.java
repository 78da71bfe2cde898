package io.osmia.dispatcher.internal.logs;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The client's side of an open streaming call. */
final class OpenCall<Q, A> implements ClientResponseObserver<Q, A> {

    private final BlockingQueue<A> messages = new LinkedBlockingQueue<>();
    private final BlockingQueue<Status> end = new LinkedBlockingQueue<>();
    private final boolean slow;
    ClientCallStreamObserver<Q> call;

    OpenCall(boolean slow) {
        this.slow = slow;
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<Q> requests) {
        call = requests;
        if (slow) {
            requests.disableAutoRequestWithInitial(0);
        }
    }

    @Override
    public void onNext(A message) {
        messages.add(message);
    }

    @Override
    public void onError(Throwable cause) {
        end.add(Status.fromThrowable(cause));
    }

    @Override
    public void onCompleted() {
        end.add(Status.OK);
    }

    A next() throws InterruptedException {
        A message = messages.poll(20, TimeUnit.SECONDS);
        assertThat(message).as("a message, not %s", end).isNotNull();
        return message;
    }

    String end() throws InterruptedException {
        Status status = end.poll(20, TimeUnit.SECONDS);
        assertThat(status).as("the end of the stream").isNotNull();
        return status.isOk() ? "OK" : status.getCode() + ": " + status.getDescription();
    }
}
