package io.osmia.agent;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.osmia.AttendExecsRequest;
import io.osmia.wire.osmia.WaitingExec;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stream over which the leader announces the calls of clients that wait for this node. */
public final class WaitingCalls extends StandingCall.Call<AttendExecsRequest, WaitingExec> {

    private static final Logger LOG = LoggerFactory.getLogger(WaitingCalls.class);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Consumer<String> runner;

    private WaitingCalls(Consumer<String> runner) {
        this.runner = runner;
    }

    /**
     * @param method the method {@code Attend} of a service
     * @param runner answers the call with this id; must not block
     */
    public static StandingCall begin(BiConsumer<AttendExecsRequest, StreamObserver<WaitingExec>> method,
            Consumer<String> runner) {
        return StandingCall.begin("waiting-calls", PAUSES, () -> {
            WaitingCalls call = new WaitingCalls(runner);
            method.accept(AttendExecsRequest.getDefaultInstance(), call);
            return call;
        });
    }

    @Override
    protected void take(WaitingExec waiting) {
        runner.accept(waiting.getCallId());
    }

    @Override
    protected void ended(Status why) {
        LOG.debug("the stream of waiting calls from the leader has ended: {}", why);
    }
}
