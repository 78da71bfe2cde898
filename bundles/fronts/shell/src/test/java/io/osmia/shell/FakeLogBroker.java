package io.osmia.shell;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogStream;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The log broker of a leader. */
final class FakeLogBroker extends LogsGrpc.LogsImplBase {

    /** False if no broker answers, so that the command reads the logs of the connected manager. */
    volatile boolean present;
    /** The log lines that each stream begins with. */
    final List<LogMessage> lines = new CopyOnWriteArrayList<>();
    /** The reasons that the broker gives for missing logs. */
    volatile String reasons = "";
    /** How many of the next streams break after their lines. */
    final AtomicInteger failures = new AtomicInteger();
    final List<SubscribeLogsRequest> requests = new CopyOnWriteArrayList<>();

    static LogMessage line(String task, long second, String text) {
        LogMessage.Builder line = LogMessage.newBuilder()
                .setStream(LogStream.LOG_STREAM_STDOUT)
                .setData(ByteString.copyFromUtf8(text + "\n"));
        line.getContextBuilder().setTaskId(task);
        line.getTimestampBuilder().setSeconds(second);
        return line.build();
    }

    @Override
    public void subscribeLogs(SubscribeLogsRequest request, StreamObserver<SubscribeLogsMessage> client) {
        if (!present) {
            client.onError(Status.UNIMPLEMENTED.asException());
            return;
        }
        if (!request.hasSelector()) {
            client.onError(Status.INVALID_ARGUMENT.asException());
            return;
        }
        requests.add(request);
        client.onNext(SubscribeLogsMessage.newBuilder().addAllMessages(lines).build());
        if (failures.getAndDecrement() > 0) {
            client.onError(Status.UNAVAILABLE.withDescription("the leader has changed").asException());
        } else if (!request.getOptions().getFollow() && reasons.isEmpty()) {
            client.onCompleted();
        } else if (!request.getOptions().getFollow()) {
            client.onError(Status.UNKNOWN
                    .withDescription("warning: incomplete log stream. some logs could not be retrieved"
                            + " for the following reasons: " + reasons)
                    .asException());
        }
    }
}
