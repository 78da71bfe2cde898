package io.osmia.listener.services;

import io.grpc.MethodDescriptor;
import io.osmia.wire.MethodEffects;

/** The manager that answers a call (rule 8.8.1). */
public enum Route {
    /** The manager that receives the call, whoever leads. */
    HERE,
    /** The manager that receives the call, from its own copy of the state. */
    READ,
    /** The leader; other managers forward the call to it. */
    LEADER;

    /** The route of a method of the Control service. */
    static Route ofControl(MethodDescriptor<?, ?> method) {
        return MethodEffects.changesNothing(method) ? READ : LEADER;
    }
}
