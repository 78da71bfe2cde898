package io.osmia.itests.harness;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/** Makes calls and returns the raw bytes of the responses. */
public final class RawCalls {

    private final Channel channel;

    public RawCalls(Channel channel) {
        this.channel = channel;
    }

    public byte[] call(MethodDescriptor<? extends Message, ? extends Message> method, Message request) {
        return call(method.getFullMethodName(), request.toByteArray());
    }

    /** A call with any bytes as request. */
    public byte[] call(String method, byte[] request) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS);
        return ClientCalls.blockingUnaryCall(channel, method(method, MethodType.UNARY), options, request);
    }

    /** A method whose messages are bytes. */
    public static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
        return MethodDescriptor.newBuilder(new Bytes(), new Bytes()).setType(type).setFullMethodName(name).build();
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
