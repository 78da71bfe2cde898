package io.osmia.agent.internal.execs;

import io.osmia.agent.internal.hosting.Executors;
import io.osmia.agent.internal.session.SessionCall;
import io.osmia.agent.internal.task.Worker;
import io.osmia.wire.osmia.TaskExecsGrpc;

/** Runs what clients want beside the tasks of this node, while there is a session. Programs end with their calls. */
public final class Programs {

    private Programs() {}

    public static SessionCall of(Worker worker, Executors executors) {
        return new SessionCall(manager -> {
            TaskExecsGrpc.TaskExecsStub leader = TaskExecsGrpc.newStub(manager);
            return ProgramAttendance.begin(leader, callId -> Program.answer(callId, leader, worker, executors));
        });
    }
}
