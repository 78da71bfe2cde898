package io.osmia.agent.internal.execs;

import io.grpc.Status;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.osmia.AttendExecsRequest;
import io.osmia.wire.osmia.TaskExecsGrpc.TaskExecsStub;
import io.osmia.wire.osmia.WaitingExec;
import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stream over which the leader announces the execs that clients request on this node. */
final class ExecRequestStream extends StandingCall.Call<AttendExecsRequest, WaitingExec> {

    private static final Logger LOG = LoggerFactory.getLogger(ExecRequestStream.class);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Consumer<String> runner;

    private ExecRequestStream(Consumer<String> runner) {
        this.runner = runner;
    }

    /** @param runner starts the exec with this call id; must not block */
    static StandingCall begin(TaskExecsStub leader, Consumer<String> runner) {
        return StandingCall.begin("program-calls", PAUSES, () -> {
            ExecRequestStream call = new ExecRequestStream(runner);
            leader.attend(AttendExecsRequest.getDefaultInstance(), call);
            return call;
        });
    }

    @Override
    protected void take(WaitingExec waiting) {
        runner.accept(waiting.getCallId());
    }

    @Override
    protected void ended(Status why) {
        LOG.debug("task exec: the stream from the leader has ended: {}", why);
    }
}
