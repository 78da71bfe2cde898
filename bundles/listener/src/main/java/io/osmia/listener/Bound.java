package io.osmia.listener;

import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.osmia.roles.AuditTrail;
import io.osmia.roles.Endpoints;
import java.util.concurrent.Executor;

/**
 * The addresses of the listeners.
 *
 * @param here name of the in-process listener
 * @param calls runs the callbacks of clients in this process
 */
record Bound(String remoteAddress, String selfAddress, String here, Executor calls, AuditTrail audit)
        implements Endpoints {

    @Override
    public ManagedChannel openHere() {
        return InProcessChannelBuilder.forName(here).executor(calls).build();
    }
}
