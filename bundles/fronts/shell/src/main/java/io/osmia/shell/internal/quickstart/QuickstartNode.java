package io.osmia.shell.internal.quickstart;

import io.grpc.StatusRuntimeException;
import io.osmia.api.program.Program;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The node that quickstart runs in the background. */
final class QuickstartNode {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration START_BOUND = Duration.ofSeconds(180);

    private final NodeConnection session;
    private final QuickstartDirectory folder;

    /** @param session a connection to this node's socket */
    QuickstartNode(NodeConnection session, QuickstartDirectory folder) {
        this.session = session;
        this.folder = folder;
    }

    Optional<HostProcess> running() throws IOException {
        return folder.node().filter(HostProcess::isAlive);
    }

    /** Starts the node in a new session, so that it outlives the terminal. */
    HostProcess start(Path launcher) throws IOException {
        Program program = Program.of(
                "setsid",
                launcher.toString(),
                "node",
                "--state-dir",
                folder.dir().toString(),
                "--listen-remote-api",
                "127.0.0.1:0",
                "--allow-host-processes")
                .inputFrom(Redirect.from(new File("/dev/null")))
                .outputTo(Redirect.appendTo(folder.log().toFile())).mergeErrors()
                .unset("OSMIA_JOIN_TOKEN", "OSMIA_UNLOCK_KEY"); // they are meant for another node of this user
        // setsid and the launcher exec the node, so the process id stays the same.
        long pid = program.start().pid();
        HostProcess node = HostProcess.of(pid).orElseGet(() -> new HostProcess(pid, 0));
        folder.remember(node);
        return node;
    }

    /** Waits until the node is READY; fails with the last error of its log if it ends before. */
    void awaitReady(HostProcess node, NodeLog log) throws IOException {
        Instant end = session.now().plus(START_BOUND);
        while (!isReady()) {
            if (!node.isAlive()) {
                throw Failure.refused("the node exited: " + log.lastError() + " (its log: " + log.file() + ")");
            }
            if (!session.now().isBefore(end)) {
                throw Failure.refused("the node is not ready after " + START_BOUND.toSeconds() + " s; its log: "
                        + log.file()
                        + "; wait for it with 'osmia quickstart' or stop it with 'osmia quickstart --stop'");
            }
            session.surroundings().pause().accept(POLL);
        }
    }

    private boolean isReady() {
        try {
            return session.control().listNodes(ListNodesRequest.getDefaultInstance()).getNodesList().stream()
                    .anyMatch(node -> node.getStatus().getState() == NodeStatus.State.READY);
        } catch (NotReachableException | StatusRuntimeException e) {
            // the node is still starting
            return false;
        }
    }
}
