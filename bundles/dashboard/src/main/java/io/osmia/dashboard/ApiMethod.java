package io.osmia.dashboard;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.util.concurrent.UncheckedExecutionException;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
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
record ApiMethod(Descriptors.MethodDescriptor declared, MethodDescriptor<Message, ByteString> descriptor) {

    private record Answer(Descriptors.Descriptor type, ByteString bytes) {}

    /** Open pages get the same summaries at the same moment, and the conversion is most of their cost. */
    private static final LoadingCache<Answer, String> PRINTED = CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofSeconds(2))
            .maximumWeight(4 << 20)
            .weigher((Answer _, String json) -> json.length())
            .build(new CacheLoader<>() {
                @Override
                public String load(Answer answer) throws InvalidProtocolBufferException {
                    return MessageJson.print(DynamicMessage.parseFrom(answer.type(), answer.bytes()));
                }
            });

    private static final Map<String, ApiMethod> ALL = MethodRoles.clientMethods().stream()
            .collect(Collectors.toUnmodifiableMap(
                    method -> method.getService().getName() + "/" + method.getName(), ApiMethod::of));

    /** @param name such as {@code Control/GetService} */
    static @Nullable ApiMethod named(String name) {
        return ALL.get(name);
    }

    Message request(String json) throws InvalidProtocolBufferException {
        return MessageJson.parse(json, declared.getInputType());
    }

    String json(ByteString answer) throws IOException {
        try {
            return PRINTED.get(new Answer(declared.getOutputType(), answer));
        } catch (ExecutionException | UncheckedExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    private static ApiMethod of(Descriptors.MethodDescriptor method) {
        return new ApiMethod(method, MethodDescriptor
                .newBuilder(ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(method.getInputType())),
                        new Bytes())
                .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                .setType(type(method))
                .build());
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

    private static final class Bytes implements MethodDescriptor.Marshaller<ByteString> {

        @Override
        public InputStream stream(ByteString bytes) {
            return bytes.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            try {
                return ByteString.copyFrom(stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
