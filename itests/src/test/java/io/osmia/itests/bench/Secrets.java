package io.osmia.itests.bench;

import com.google.protobuf.ByteString;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.SecretSpec;
import java.util.concurrent.atomic.AtomicLong;

/** Creates small secrets with unique names. */
final class Secrets {

    private static final AtomicLong NEXT = new AtomicLong();
    private static final ByteString PAYLOAD = ByteString.copyFromUtf8("x".repeat(64));

    private Secrets() {}

    /** Returns the id. */
    static String create(ControlGrpc.ControlBlockingStub control) {
        return control.createSecret(CreateSecretRequest.newBuilder()
                .setSpec(SecretSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName("secret-" + NEXT.incrementAndGet()))
                        .setData(PAYLOAD))
                .build()).getSecret().getId();
    }
}
