package io.osmia.control.internal;

import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.osmia.wire.MethodEffects;
import java.util.List;
import java.util.function.Predicate;

/** Splits the Control service into reads and writes, which different components serve. */
final class ControlMethods {

    private ControlMethods() {}

    /** The methods that change nothing. */
    static ServerServiceDefinition reads(ServerServiceDefinition whole) {
        return only(whole, ControlMethods::isRead);
    }

    /** The methods that change the state. */
    static ServerServiceDefinition writes(ServerServiceDefinition whole) {
        return only(whole, method -> !isRead(method));
    }

    private static boolean isRead(ServerMethodDefinition<?, ?> method) {
        return MethodEffects.changesNothing(method.getMethodDescriptor());
    }

    private static ServerServiceDefinition only(
            ServerServiceDefinition whole, Predicate<ServerMethodDefinition<?, ?>> wanted) {
        List<ServerMethodDefinition<?, ?>> methods =
                whole.getMethods().stream().filter(wanted).toList();
        ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(
                whole.getServiceDescriptor().getName())
                .setSchemaDescriptor(whole.getServiceDescriptor().getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder part = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(part::addMethod);
        return part.build();
    }
}
