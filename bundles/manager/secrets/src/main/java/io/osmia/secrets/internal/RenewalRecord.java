package io.osmia.secrets.internal;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.swarmkit.Secret;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the next leader has to know about the renewals of a secret (rule 9.5.6). It is stored as the secret's data, which no
 * call returns.
 *
 * @param digest of the last shared value; empty before the first one
 * @param owed ids of the services whose restart has not begun
 */
record RenewalRecord(String digest, List<String> owed) {

    static RenewalRecord of(Secret secret) {
        List<String> words = List.of(secret.getSpec().getData().toStringUtf8().split(" ", -1));
        return new RenewalRecord(words.getFirst(), words.subList(1, words.size()));
    }

    static String digest(String secretId, ByteString value) {
        return Hashing.hmacSha256(secretId.getBytes(StandardCharsets.UTF_8)).hashBytes(value.asReadOnlyByteBuffer())
                .toString();
    }

    void write(Tx tx, Secret secret) {
        if (!equals(of(secret))) {
            Secret.Builder changed = secret.toBuilder();
            changed.getSpecBuilder().setData(ByteString.copyFromUtf8(
                    Stream.concat(Stream.of(digest), owed.stream()).collect(Collectors.joining(" "))));
            tx.update(Table.SECRETS, changed.build());
        }
    }
}
