package io.osmia.dashboard;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.osmia.wire.MethodRoles;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A method that a page may call. Those of nodes are left out, also for an administrator: they hand out keys and backups. */
record ApiMethod(Descriptors.Descriptor requestType, MethodDescriptor<Message, Message> descriptor) {

    private static final Map<String, ApiMethod> ALL = MethodRoles.clientMethods().stream()
            .collect(Collectors.toUnmodifiableMap(
                    method -> method.getService().getName() + "/" + method.getName(), ApiMethod::of));

    /** @param name such as {@code Control/GetService} */
    static @Nullable ApiMethod named(String name) {
        return ALL.get(name);
    }

    private static ApiMethod of(Descriptors.MethodDescriptor method) {
        return new ApiMethod(method.getInputType(), MethodDescriptor
                .newBuilder(marshaller(method.getInputType()), marshaller(method.getOutputType()))
                .setFullMethodName(method.getService().getFullName() + "/" + method.getName())
                .setType(type(method))
                .build());
    }

    private static MethodDescriptor.Marshaller<Message> marshaller(Descriptors.Descriptor type) {
        return ProtoUtils.<Message>marshaller(DynamicMessage.getDefaultInstance(type));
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
}
