package io.osmia.roles;

import io.grpc.Channel;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Answers the Docker Engine API on the sockets that the agent mounts into tasks. See {@link io.osmia.settings.DockerSocket}. */
public interface DockerSockets {

    /**
     * Serves a socket until the result is closed, which closes the socket too.
     *
     * @param socket bound
     */
    Registration serve(ServerSocketChannel socket, Task task, Node node);

    /** What the agent knows at the time of a request. Thread-safe. */
    interface Node {

        /** All tasks of this node. */
        List<Task> tasks();

        /**
         * The socket of the engine that runs the task; empty if it has none, as a process of the machine.
         *
         * @throws IOException if the task's executor is not available now
         */
        Optional<Path> engine(Task task) throws IOException;

        /** The connection of the node's session; empty between sessions. */
        Optional<Channel> manager();
    }
}
