package io.osmia.dispatcher.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.drivers.DriverException;
import io.osmia.drivers.SecretDrivers;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DriverValuesTest {

    private interface Driver {

        ByteString get() throws DriverException;
    }

    /** The secret value that the dispatcher gets from this driver. */
    private static Optional<SecretDrivers.Value> asked(Driver driver) throws Exception {
        SecretDrivers drivers = new SecretDrivers() {
            @Override
            public void check(String name) {}

            @Override
            public Value get(Secret secret, Task task) throws DriverException {
                return new Value(driver.get(), true);
            }
        };
        CompletableFuture<Optional<SecretDrivers.Value>> answer = new CompletableFuture<>();
        new DriverValues(drivers, Runnable::run)
                .ask(Secret.getDefaultInstance(), Task.getDefaultInstance(), answer::complete);
        return answer.get(1, TimeUnit.MINUTES);
    }

    @Test
    void aValueHasTheLengthOfASecret() throws Exception {
        ByteString longest = ByteString.copyFrom(new byte[511_999]);
        assertThat(asked(() -> longest).orElseThrow().data()).isEqualTo(longest);
        assertThat(asked(() -> longest.concat(ByteString.copyFromUtf8("x")))).isEmpty();
        assertThat(asked(() -> ByteString.EMPTY)).isEmpty();
    }

    @Test
    void aDriverThatFailsIsAnswerEnough() throws Exception {
        assertThat(asked(() -> {
            throw new DriverException("sealed");
        })).isEmpty();
        assertThat(asked(() -> {
            throw new IllegalStateException("a defect");
        })).isEmpty();
    }
}
