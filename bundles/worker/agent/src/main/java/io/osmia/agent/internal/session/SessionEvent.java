package io.osmia.agent.internal.session;

import io.grpc.Status;
import io.osmia.wire.swarmkit.AssignmentsMessage;
import io.osmia.wire.swarmkit.HeartbeatResponse;
import io.osmia.wire.swarmkit.SessionMessage;
import io.osmia.wire.swarmkit.TaskStatus;
import java.util.Map;

/** An event for the session's loop. */
sealed interface SessionEvent {

    /**
     * @param stream number of the stream it came from; events of replaced streams are ignored
     */
    record Told(int stream, SessionMessage message) implements SessionEvent {}

    record Assigned(int stream, AssignmentsMessage message) implements SessionEvent {}

    record HeartbeatAnswered(HeartbeatResponse response) implements SessionEvent {}

    /** A heartbeat has failed. */
    record HeartbeatFailed(Status status) implements SessionEvent {}

    record Reported() implements SessionEvent {}

    record NotReported(Map<String, TaskStatus> batch, Status status) implements SessionEvent {}

    /** A stream or call has failed. */
    record Failed(int stream, String what, Status status) implements SessionEvent {}

    /** There may be status to report. */
    record ReportsWait() implements SessionEvent {}

    /** The node's description may have changed. */
    record DescriptionMayDiffer() implements SessionEvent {}

    /** The session is to end, so that another manager is tried. */
    record Leave(String why) implements SessionEvent {}

    record Stop() implements SessionEvent {}
}
