package io.osmia.listener.calls;

import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Marshals messages as raw bytes: a manager that forwards a call does not parse it. */
public enum RawBytes implements MethodDescriptor.Marshaller<byte[]> {
    AS_THEY_ARE;

    /** The same method with raw bytes as messages. A request counts as parsed, because the audit record needs its content. */
    public static MethodDescriptor<byte[], byte[]> of(MethodDescriptor<?, ?> method) {
        return method.toBuilder(RequestMemory.counting(method, AS_THEY_ARE), AS_THEY_ARE).build();
    }

    @Override
    public InputStream stream(byte[] message) {
        return new ByteArrayInputStream(message);
    }

    @Override
    public byte[] parse(InputStream message) {
        try {
            return message.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
