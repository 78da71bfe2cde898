package io.osmia.wire;

import io.grpc.MethodDescriptor;
import io.osmia.wire.osmia.MethodEffect;
import io.osmia.wire.osmia.OptionsProto;
import java.util.Map;
import java.util.stream.Collectors;

/** Whether a method changes something, read from its option {@code effect} in the {@code .proto} files. */
public final class MethodEffects {

    private static final Map<String, MethodEffect.Kind> TABLE = MethodRoles.descriptors().collect(Collectors
            .toUnmodifiableMap(MethodRoles::fullName, method -> method.getOptions().getExtension(OptionsProto.effect)));

    private MethodEffects() {}

    /** {@code UNDECLARED} for a method outside the protocol. */
    public static MethodEffect.Kind of(MethodDescriptor<?, ?> method) {
        return of(method.getFullMethodName());
    }

    static MethodEffect.Kind of(String fullMethodName) {
        return TABLE.getOrDefault(fullMethodName, MethodEffect.Kind.UNDECLARED);
    }

    /** Whether repeating the call is harmless. */
    public static boolean changesNothing(MethodDescriptor<?, ?> method) {
        return of(method) == MethodEffect.Kind.READ || of(method) == MethodEffect.Kind.DISCLOSURE;
    }
}
