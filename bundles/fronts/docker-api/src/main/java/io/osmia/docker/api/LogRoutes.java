package io.osmia.docker.api;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.docker.api.routing.Errors;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.LogMessage;
import io.osmia.wire.swarmkit.LogSelector;
import io.osmia.wire.swarmkit.LogStream;
import io.osmia.wire.swarmkit.LogSubscriptionOptions;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The output of services and tasks, from the leader's log broker, in Docker's frames. */
final class LogRoutes {

    /** The stream of frames with errors; those of the output have the numbers of {@link LogStream}. */
    private static final int ERROR_STREAM = 3;
    private static final int FIRST_WITH_MULTIPLEXED_TYPE = 42;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z '", Locale.ROOT).withZone(ZoneOffset.UTC);

    private LogRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /services/{}/logs", request -> {
            Service service = request.object(OsmiaClient::services);
            send(request, LogSelector.newBuilder().addServiceIds(service.getId()), service.getSpec().getTask());
        }).add("GET /tasks/{}/logs", request -> {
            Task task = request.object(OsmiaClient::tasks);
            send(request, LogSelector.newBuilder().addTaskIds(task.getId()), task.getSpec());
        });
    }

    private static void send(Request request, LogSelector.Builder selector, TaskSpec spec) throws IOException {
        boolean framed = !spec.getContainer().getTty();
        boolean timestamps = request.flag("timestamps");
        boolean details = request.flag("details");
        LogBatches batches = new LogBatches(request.client(),
                SubscribeLogsRequest.newBuilder().setSelector(selector).setOptions(options(request)).build());
        OutputStream out = request.exchange().stream(200, framed && request.version() >= FIRST_WITH_MULTIPLEXED_TYPE
                ? "application/vnd.docker.multiplexed-stream"
                : "application/vnd.docker.raw-stream");
        try {
            batches.copyTo(messages -> {
                for (LogMessage message : messages) {
                    String prefix = (timestamps ? TIME.format(Times.of(message.getTimestamp())) : "")
                            + (details ? details(message) : "");
                    write(out, framed, Math.max(LogStream.LOG_STREAM_STDOUT_VALUE, message.getStreamValue()),
                            ByteString.copyFromUtf8(prefix).concat(message.getData()));
                }
                out.flush();
            });
        } catch (StatusRuntimeException e) {
            write(out, framed, ERROR_STREAM,
                    ByteString.copyFromUtf8("Error grabbing logs: " + Errors.text(e.getStatus()) + "\n"));
        }
    }

    private static LogSubscriptionOptions options(Request request) throws HttpException {
        LogSubscriptionOptions.Builder options = LogSubscriptionOptions.newBuilder().setFollow(request.flag("follow"));
        if (request.flag("stdout")) {
            options.addStreams(LogStream.LOG_STREAM_STDOUT);
        }
        if (request.flag("stderr")) {
            options.addStreams(LogStream.LOG_STREAM_STDERR);
        }
        if (options.getStreamsCount() == 0) {
            throw new HttpException(400, "Bad parameters: you must choose at least one stream");
        }
        request.time("since").ifPresent(since -> options.setSince(Times.of(since)));
        String tail = request.parameter("tail");
        if (tail.matches("\\d{1,18}")) {
            options.setTail(-1 - Long.parseLong(tail)); // rule 9.1.10
        } else if (!tail.matches("|all|-\\d+")) {
            throw new HttpException(400, "tail value must be a positive integer or \"all\"");
        }
        return options.build();
    }

    /** The docker command takes the names in front of each line from these ids. */
    private static String details(LogMessage message) {
        Map<String, String> details = new TreeMap<>();
        message.getAttrsList().forEach(attribute -> details.put(attribute.getKey(), attribute.getValue()));
        details.put("com.docker.swarm.node.id", message.getContext().getNodeId());
        details.put("com.docker.swarm.service.id", message.getContext().getServiceId());
        details.put("com.docker.swarm.task.id", message.getContext().getTaskId());
        return details.entrySet().stream()
                .map(detail -> URLEncoder.encode(detail.getKey(), StandardCharsets.UTF_8) + "="
                        + URLEncoder.encode(detail.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(",", "", " "));
    }

    private static void write(OutputStream out, boolean framed, int stream, ByteString data) throws IOException {
        if (framed) {
            out.write(ByteBuffer.allocate(8).put(0, (byte) stream).putInt(4, data.size()).array());
        }
        data.writeTo(out);
    }
}
