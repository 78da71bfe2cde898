package io.osmia.plugins.internal.follower;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.osmia.plugins.internal.install.ChangeRefused;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.ReadPluginRequest;
import io.osmia.wire.osmia.ReadPluginResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Fetches jars from the leader, which reads them from any node that has them.
 *
 * @param manager the connection of this node's session, while there is one
 */
public record LeaderJars(Supplier<Optional<Channel>> manager) implements ClusterFollower.JarSource {

    private static final long BOUND_SECONDS = 60;

    @Override
    public void fetch(String digest, Path into) throws ChangeRefused, IOException {
        Channel leader = manager.get()
                .orElseThrow(() -> ChangeRefused.because("this node has no connection to a manager"));
        try (OutputStream out = Files.newOutputStream(into)) {
            long size = JarReader.MAX_BYTES;
            for (long offset = 0; offset < size;) {
                ReadPluginResponse piece = NodePluginsGrpc.newBlockingStub(leader)
                        .withDeadlineAfter(BOUND_SECONDS, TimeUnit.SECONDS)
                        .readPlugin(ReadPluginRequest.newBuilder().setDigest(digest).setOffset(offset).build());
                piece.getData().writeTo(out);
                offset += piece.getData().size();
                size = piece.getData().isEmpty() ? offset : Math.min(piece.getSize(), JarReader.MAX_BYTES);
            }
        } catch (StatusRuntimeException e) {
            throw ChangeRefused.because("its jar cannot be fetched: " + e.getStatus().getDescription());
        }
        if (!JarReader.sha256(Files.readAllBytes(into)).equals(digest)) {
            throw ChangeRefused.because("the fetched jar has a wrong digest");
        }
    }
}
