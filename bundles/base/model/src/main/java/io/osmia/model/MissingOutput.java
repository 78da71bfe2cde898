package io.osmia.model;

import com.google.protobuf.ByteString;
import io.osmia.wire.swarmkit.LogAttr;
import io.osmia.wire.swarmkit.LogContext;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogStream;

/**
 * A log message with the reason why a node cannot read the output of a task. The protocol has no field for that: other
 * clients show the reason as a line of the task's standard error, and Osmia's client recognizes it by an attribute.
 */
public final class MissingOutput {

    private static final String ATTRIBUTE = "osmia.missing";

    private MissingOutput() {}

    public static LogMessage message(LogContext task, String reason) {
        return LogMessage.newBuilder()
                .setContext(task)
                .setStream(LogStream.LOG_STREAM_STDERR)
                .setData(ByteString.copyFromUtf8(reason + "\n"))
                .addAttrs(LogAttr.newBuilder().setKey(ATTRIBUTE).setValue("true"))
                .build();
    }

    /** SwarmKit's reason for a node that is down (rule 9.1.7). */
    public static String unavailable(String nodeId) {
        return "node " + nodeId + " is not available";
    }

    /** Whether the data of a message is such a reason, rather than output. */
    public static boolean is(LogMessage message) {
        return message.getAttrsCount() > 0
                && message.getAttrsList().stream().anyMatch(attribute -> attribute.getKey().equals(ATTRIBUTE));
    }
}
