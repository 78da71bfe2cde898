package io.osmia.raft.internal.disk;

import io.osmia.model.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** The raft group of a cluster: Ratis wants a UUID, a cluster id is 25 characters (rule 1.1.1). */
public final class GroupIds {

    private GroupIds() {}

    public static UUID of(String clusterId) {
        byte[] digest = Sha256.of(("osmia raft group " + clusterId).getBytes(StandardCharsets.UTF_8));
        ByteBuffer bytes = ByteBuffer.wrap(digest);
        return new UUID(bytes.getLong(), bytes.getLong());
    }
}
