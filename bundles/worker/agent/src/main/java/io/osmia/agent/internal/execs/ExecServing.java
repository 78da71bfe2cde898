package io.osmia.agent.internal.execs;

import io.osmia.agent.SessionCall;
import io.osmia.agent.WaitingCalls;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.task.Worker;
import io.osmia.wire.osmia.TaskExecsGrpc;

/** Serves {@code task exec} for the tasks of this node while there is a session. Programs end with their calls. */
public final class ExecServing {

    private ExecServing() {}

    public static SessionCall of(Worker worker, ExecutorRegistry executors) {
        return new SessionCall(manager -> {
            TaskExecsGrpc.TaskExecsStub leader = TaskExecsGrpc.newStub(manager);
            return WaitingCalls.begin(leader::attend, callId -> ExecHandler.answer(callId, leader, worker, executors));
        });
    }
}
