package io.osmia.engineproxy.internal.sockets;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.osmia.engineproxy.internal.engine.Reply;
import io.osmia.http.HttpException;
import io.osmia.http.HttpFront;
import io.osmia.http.server.Exchange;
import io.osmia.http.server.SocketHandler;
import io.osmia.roles.DockerSockets;
import io.osmia.settings.DockerSocket;
import io.osmia.settings.ServiceSettings;
import io.osmia.transport.Caller;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.osmia.AuditGrpc;
import io.osmia.wire.osmia.RefuseRequest;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The socket of a task with {@link DockerSocket#VIEWER}. Its calls go over the node's session, also on a manager, so that one
 * check decides about them: that of the manager which receives them.
 */
final class ViewerSocket implements SocketHandler {

    private static final Duration RECORDING = Duration.ofSeconds(2);

    private final HttpFront front;
    private final Task task;
    private final DockerSockets.Node node;

    ViewerSocket(HttpFront front, Task task, DockerSockets.Node node) {
        this.front = front;
        this.task = task;
        this.node = node;
    }

    @Override
    public void handle(Exchange exchange) throws IOException, InterruptedException {
        exchange.markFromTask();
        if (!List.of("GET", "HEAD").contains(exchange.method())) {
            record(exchange);
            throw new HttpException(403, "this socket is read-only, because service "
                    + task.getServiceAnnotations().getName() + " has the label " + ServiceSettings.DOCKER_SOCKET.key()
                    + "=viewer");
        }
        ApiPath path = ApiPath.of(exchange.path());
        if (path.is("containers", ApiPath.ANY, "json")) {
            Optional<Reply> own =
                    new TaskContainers(new TaskEngine(node, task, path.version()), node, task).inspectOwn(path.part(1));
            if (own.isEmpty()) {
                record(exchange);
                throw new HttpException(404, "No such container: " + path.part(1));
            }
            own.get().send(exchange);
        } else if (exchange.api().isEmpty() && !path.is("_ping")) {
            throw new HttpException(503, "this node has no connection to a manager at the moment; try again");
        } else {
            front.handle(exchange);
        }
    }

    /** Only managers keep audit records, so the node reports its refusal to one. */
    private static void record(Exchange exchange) {
        try {
            exchange.api().ifPresent(manager -> AuditGrpc.newBlockingStub(manager).withDeadlineAfter(RECORDING)
                    .refuse(RefuseRequest.newBuilder().setName(exchange.method() + " " + exchange.path()).build()));
        } catch (StatusRuntimeException e) {
            // The call always fails: with PERMISSION_DENIED, unless the manager is down or runs SwarmKit.
        }
    }

    @Override
    public MemoryShare share(Peer peer) {
        return MemoryShare.VIEWERS;
    }

    @Override
    public Optional<Channel> openApi(Peer peer) {
        Metadata headers = new Metadata();
        headers.put(Caller.TASK, task.getId());
        return node.manager()
                .map(session -> ClientInterceptors.intercept(session,
                        MetadataUtils.newAttachHeadersInterceptor(headers)));
    }
}
