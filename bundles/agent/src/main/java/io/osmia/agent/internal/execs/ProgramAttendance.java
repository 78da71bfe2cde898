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

/** A call over which the leader tells of programs that clients want to run here. */
final class ProgramAttendance extends StandingCall.Call<AttendExecsRequest, WaitingExec> {

    private static final Logger LOG = LoggerFactory.getLogger(ProgramAttendance.class);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Consumer<String> runner;

    private ProgramAttendance(Consumer<String> runner) {
        this.runner = runner;
    }

    /** @param runner answers the call with that id; does not wait */
    static StandingCall begin(TaskExecsStub leader, Consumer<String> runner) {
        return StandingCall.begin("program-calls", PAUSES, () -> {
            ProgramAttendance call = new ProgramAttendance(runner);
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
        LOG.debug("programs: no calls of the leader for now: {}", why);
    }
}
