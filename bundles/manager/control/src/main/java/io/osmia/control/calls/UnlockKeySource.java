package io.osmia.control.calls;

import com.google.protobuf.ByteString;
import io.osmia.model.UnlockKey;
import java.util.random.RandomGenerator;

/** Makes the keys that unlock managers (rule 7.12.3). */
public final class UnlockKeySource {

    private final RandomGenerator random;

    /** @param random a cryptographically secure source */
    public UnlockKeySource(RandomGenerator random) {
        this.random = random;
    }

    ByteString next() {
        byte[] key = new byte[UnlockKey.BYTES];
        random.nextBytes(key);
        return ByteString.copyFrom(key);
    }
}
