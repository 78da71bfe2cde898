package io.osmia.plugins.internal.follower;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.osmia.plugins.internal.install.ChangeRefused;
import io.osmia.plugins.internal.jar.IncomingJars;
import io.osmia.wire.osmia.JarUpload;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.ReadPluginRequest;
import io.osmia.wire.osmia.ReadPluginResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Fetches jars from the leader, which reads them from any node that has them.
 *
 * @param manager the connection of this node's session, while there is one
 * @param incoming keeps what a failed attempt has fetched for the next one
 */
public record LeaderJars(Supplier<Optional<Channel>> manager, IncomingJars incoming)
        implements ClusterFollower.JarSource {

    private static final long BOUND_SECONDS = 60;

    @Override
    public void fetch(String digest, Path into) throws ChangeRefused, IOException {
        Channel leader = manager.get()
                .orElseThrow(() -> ChangeRefused.because("this node has no connection to a manager"));
        IncomingJars.Part jar =
                incoming.open(JarUpload.newBuilder().setId(digest).setDigest(digest).setOffset(incoming.size(digest))
                        .build());
        try {
            ReadPluginResponse piece;
            do {
                piece = NodePluginsGrpc.newBlockingStub(leader)
                        .withDeadlineAfter(BOUND_SECONDS, TimeUnit.SECONDS)
                        .readPlugin(ReadPluginRequest.newBuilder().setDigest(digest).setOffset(jar.position()).build());
                jar.append(piece.getData());
            } while (!piece.getData().isEmpty() && jar.position() < piece.getSize());
            Files.move(jar.complete(), into, StandardCopyOption.REPLACE_EXISTING);
        } catch (StatusException | StatusRuntimeException e) {
            throw ChangeRefused.because("its jar cannot be fetched: " + Status.fromThrowable(e).getDescription());
        }
    }
}
