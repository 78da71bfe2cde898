package io.osmia.raft.internal.service;

import io.grpc.Status;
import io.osmia.roles.Membership.Member;
import io.osmia.text.HostPort;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.JoinRequest;

/** Reads the identity and the addresses of a joining manager from its request (rule 8.4.2). */
final class Newcomer {

    private Newcomer() {}

    /** Checks that a manager can be reached. */
    @FunctionalInterface
    interface Check {

        /** @throws io.grpc.StatusRuntimeException with the text of rule 8.4.3 when the manager is unreachable */
        void require(String address);
    }

    static Member of(JoinRequest request, Caller caller) {
        return new Member(
                request.getRaftId(),
                caller.nodeId(),
                seen(request.getAddress(), caller),
                seen(request.getRaftAddress(), caller),
                false,
                true);
    }

    private static String seen(String address, Caller caller) {
        HostPort given = parse(address);
        if (given.port() == 0) {
            throw invalid(address);
        }
        return given.isWildcard()
                ? given.withHost(parse(caller.remoteAddress()).host()).toString()
                : given.toString();
    }

    private static HostPort parse(String address) {
        try {
            return HostPort.parse(address);
        } catch (IllegalArgumentException e) {
            throw invalid(address);
        }
    }

    private static RuntimeException invalid(String address) {
        return Status.INVALID_ARGUMENT.withDescription("invalid address " + address + " in raft join request")
                .asRuntimeException();
    }
}
