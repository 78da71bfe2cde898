package io.osmia.dashboard;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryRefusal;
import io.osmia.wire.HeapSize;
import io.osmia.wire.MethodRoles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A method that a page may call. Those of nodes are left out, also for an administrator: they hand out keys and backups. */
record ApiMethod(Descriptors.MethodDescriptor declared) {

    /** Bytes of heap for a byte of an answer: a usual one needs no more, so it waits for memory only before it holds any. */
    private static final int ANSWER_BYTE = 16;

    private record Answer(Descriptors.Descriptor type, ByteString bytes) {}

    /** Open pages get the same summaries at the same moment, and the conversion is most of their cost. */
    private static final Cache<Answer, String> PRINTED = CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofSeconds(2))
            .maximumWeight(4 << 20)
            .weigher((Answer _, String json) -> json.length())
            .build();

    private static final Map<String, ApiMethod> ALL = MethodRoles.clientMethods().stream()
            .collect(Collectors.toUnmodifiableMap(
                    method -> method.getService().getName() + "/" + method.getName(), ApiMethod::new));

    /** @param name such as {@code Control/GetService} */
    static @Nullable ApiMethod named(String name) {
        return ALL.get(name);
    }

    Message request(String json) throws InvalidProtocolBufferException {
        return MessageJson.parse(json, declared.getInputType());
    }

    /** @throws MemoryRefusal if the lease cannot grow to the size of the conversion */
    String json(ByteString answer, MemoryLease memory) throws IOException {
        Descriptors.Descriptor type = declared.getOutputType();
        try {
            return PRINTED.get(new Answer(type, answer), () -> {
                // A dynamic message keeps its fields in a map.
                long parsed = answer.size() + 3 * HeapSize.ofEncoded(type, answer.newInput());
                memory.await(memory.missing(parsed + (long) ANSWER_BYTE / 2 * answer.size()));
                return MessageJson.print(DynamicMessage.parseFrom(type, answer),
                        text -> memory.add(memory.missing(parsed + text)));
            });
        } catch (ExecutionException | UncheckedExecutionException e) {
            if (e.getCause() instanceof MemoryRefusal refusal) {
                throw refusal;
            }
            throw new IOException(e.getCause());
        }
    }

    /** @param memory grows before an answer is copied */
    MethodDescriptor<Message, ByteString> descriptor(MemoryLease memory) {
        return MethodDescriptor
                .newBuilder(ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(declared.getInputType())),
                        new Bytes(memory))
                .setFullMethodName(declared.getService().getFullName() + "/" + declared.getName())
                .setType(type(declared))
                .build();
    }

    private static MethodDescriptor.MethodType type(Descriptors.MethodDescriptor method) {
        if (method.isClientStreaming()) {
            return method.isServerStreaming()
                    ? MethodDescriptor.MethodType.BIDI_STREAMING
                    : MethodDescriptor.MethodType.CLIENT_STREAMING;
        }
        return method.isServerStreaming() ? MethodDescriptor.MethodType.SERVER_STREAMING
                : MethodDescriptor.MethodType.UNARY;
    }

    private record Bytes(MemoryLease memory) implements MethodDescriptor.Marshaller<ByteString> {

        @Override
        public InputStream stream(ByteString bytes) {
            return bytes.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            try {
                memory.await((long) ANSWER_BYTE * stream.available());
                return ByteString.copyFrom(stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
