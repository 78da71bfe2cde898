package io.osmia.docker.api;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.logs.SeenLines;
import io.osmia.model.MissingOutput;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.SubscribeLogsMessage;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/** Reads a subscription of the leader's log broker. One that follows tasks continues with the next leader. */
final class LogBatches {

    interface Sink {
        void accept(List<LogMessage> messages) throws IOException;
    }

    /** Rule 9.1.10. */
    private static final long ONLY_NEW = -1;

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** An election needs several attempts to reopen a stream. One that has lasted for {@link #WORKED} resets their count. */
    private static final int ATTEMPTS = 30;
    private static final Duration WORKED = Duration.ofSeconds(20);

    private static final Set<Status.Code> PERMANENT = Set.of(Status.Code.INVALID_ARGUMENT, Status.Code.NOT_FOUND,
            Status.Code.PERMISSION_DENIED, Status.Code.UNAUTHENTICATED);

    private final OsmiaClient client;
    private final SubscribeLogsRequest request;
    private final SeenLines seen = new SeenLines();
    private final Instant begun = Instant.now();
    private boolean heard;

    LogBatches(OsmiaClient client, SubscribeLogsRequest request) {
        this.client = client;
        this.request = request;
    }

    /** @throws StatusRuntimeException if the stream has broken, and cannot be continued */
    void copyTo(Sink sink) throws IOException {
        LogSubscriptionOptions options = request.getOptions();
        int attempts = ATTEMPTS;
        while (true) {
            Instant opened = Instant.now();
            try {
                copy(options, sink);
                return;
            } catch (StatusRuntimeException e) {
                attempts = Instant.now().isAfter(opened.plus(WORKED)) ? ATTEMPTS : attempts - 1;
                // Lines without a time cannot be resumed, and Docker's frames have no way to report the gap.
                if (!options.getFollow() || attempts == 0 || seen.hasTimeless()
                        || PERMANENT.contains(e.getStatus().getCode())) {
                    throw e;
                }
            }
            client.sleep(PAUSE);
            seen.again();
            options = resumed(request.getOptions());
        }
    }

    private void copy(LogSubscriptionOptions options, Sink sink) throws IOException {
        Iterator<SubscribeLogsMessage> batches = LogsGrpc.newBlockingStub(client.channel())
                .subscribeLogs(request.toBuilder().setOptions(options).build());
        while (batches.hasNext()) {
            List<LogMessage> fresh = new ArrayList<>();
            for (LogMessage message : batches.next().getMessagesList()) {
                heard |= !MissingOutput.is(message);
                if (MissingOutput.is(message) || seen.isNew(message)) {
                    fresh.add(message);
                }
            }
            sink.accept(fresh);
        }
        if (options.getFollow()) {
            throw Status.UNAVAILABLE.withDescription("the leader has ended the stream; try again").asRuntimeException();
        }
    }

    private LogSubscriptionOptions resumed(LogSubscriptionOptions first) {
        Instant since = Times.of(first.getSince());
        if (first.getTail() == ONLY_NEW) {
            since = Collections.max(List.of(since, begun));
        } else if (!heard) {
            return first;
        }
        return first.toBuilder().clearTail().setSince(Times.of(seen.since(since))).build();
    }
}
