package io.osmia.listener.access;

import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.osmia.listener.services.KnownService;
import io.osmia.listener.services.Services;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.store.Table;
import io.osmia.store.teams.TeamScope;
import io.osmia.transport.Caller;
import io.osmia.transport.FormerManager;
import io.osmia.wire.MethodRoles;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.osmia.ClientAccess;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the caller of each call and refuses calls that the caller may not make (rule 7.9.2). The local socket is
 * protected by its file permissions instead (rule 7.9.5).
 */
public final class Authorization implements ServerInterceptor {

    private static final List<String> MANAGERS = List.of(Credentials.MANAGER_NAME);

    private static final Status TEAM_CHANGED = Status.UNAVAILABLE.withDescription("your team has changed; try again");
    /** Methods without declared roles are refused to everybody. */
    private static final MethodRoles NOBODY = new MethodRoles(List.of(), false, ClientAccess.Role.NONE, false, false);

    /**
     * Third-party services, which cannot declare roles in their {@code .proto} file. Managers and all clients may
     * call them.
     */
    private static final Set<String> FOREIGN = Set.of(
            HealthGrpc.SERVICE_NAME,
            ServerReflectionGrpc.SERVICE_NAME,
            io.grpc.reflection.v1alpha.ServerReflectionGrpc.SERVICE_NAME);

    private final Services services;
    private final String clusterId;
    private final Clock clock;
    private final OpenCalls open;

    /**
     * @param clock for certificates that expire while their connection is open
     */
    public Authorization(Services services, String clusterId, Clock clock, OpenCalls open) {
        this.services = services;
        this.clusterId = clusterId;
        this.clock = clock;
        this.open = open;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Caller peer = peer(call.getAttributes()).caller();
        if (peer.local()) {
            return Contexts.interceptCall(Context.current().withValue(Caller.KEY, peer), call, headers, next);
        }
        Caller claimed = ForwardedHeaders.claimed(headers) ? ForwardedHeaders.claim(headers, peer) : null;
        Optional<Status> refusal = refusal(call, claimed);
        if (refusal.isPresent()) {
            call.close(refusal.get(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        Caller caller = claimed == null ? peer : party(claimed, null).caller();
        List<?> reach = reach(caller, call);
        return open.start(call, headers, next, Context.current().withValue(Caller.KEY, caller),
                () -> refusal(call, claimed)
                        .or(() -> Optional.of(TEAM_CHANGED).filter(_ -> !reach.equals(reach(caller, call)))));
    }

    /** The stacks and shared objects of a stream's caller. Handlers read them once, so a stream has to end when they change. */
    private List<?> reach(Caller caller, ServerCall<?, ?> call) {
        return !caller.isLimited() || call.getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY
                ? List.of()
                : services.store().stream().flatMap(store -> TeamScope.of(store.view(), caller.role()).teams().stream())
                        .map(team -> List.of(team.getStacksList(), team.getNetworksList(), team.getSecretsList(),
                                team.getConfigsList()))
                        .toList();
    }

    /**
     * Why the call is not allowed at this moment.
     *
     * @param claimed the original caller, if the call was forwarded
     */
    private Optional<Status> refusal(ServerCall<?, ?> call, @Nullable Caller claimed) {
        Party peer = peer(call.getAttributes());
        return refusal(peer, claimed == null ? peer : party(claimed, null), call.getMethodDescriptor())
                .or(() -> formerRoot(peer.caller(), call.getAttributes().get(Callers.CHAIN)))
                .or(() -> Optional.ofNullable(call.getAttributes().get(TaskViewers.CLAIM)).flatMap(this::taskFault));
    }

    /** The rights that the caller of a call has at this moment. */
    public Rank rank(Attributes call) {
        Party peer = peer(call);
        Caller caller = peer.caller();
        boolean valid = caller.local() || (fault(peer, List.of(caller.role())).isEmpty()
                && formerRoot(caller, call.get(Callers.CHAIN)).isEmpty()
                && Optional.ofNullable(call.get(TaskViewers.CLAIM)).flatMap(this::taskFault).isEmpty());
        return valid ? Rank.of(caller.role()) : Rank.NOBODY;
    }

    /** A node has the rights of a viewer while a task with the viewer's socket is assigned to it. */
    private Optional<Status> taskFault(TaskViewers.Claim claim) {
        return fault(party(claim.node(), null), List.of(Credentials.MANAGER_NAME, Credentials.WORKER_NAME))
                .or(() -> services.store().filter(store -> claim.holds(store.view())).isPresent()
                        ? Optional.empty()
                        : denied("Permission denied: node " + claim.node().nodeId() + " is not to run a task "
                                + claim.taskId() + " with the socket of a viewer"));
    }

    /** Nodes keep their connections during a rotation, since each of them gets a new certificate. */
    private static Optional<Status> formerRoot(Caller peer, @Nullable PeerChain chain) {
        return peer.isClient() && !peer.expired() && chain != null && !chain.isTrusted()
                ? denied("Permission denied: the certificate of " + peer.nodeId()
                        + " became invalid when the root CA was rotated; 'osmia cluster certificate' issues a new one")
                : Optional.empty();
    }

    /**
     * A caller, with its role as the cluster knows it.
     *
     * @param former whether the node was a manager and still presents that certificate; it is then treated as a worker
     * @param certificate the peer's own certificate; null for a caller whose call was forwarded
     */
    private record Party(Caller caller, boolean former, @Nullable X509Certificate certificate) {}

    private Party peer(Attributes attributes) {
        Caller peer = attributes.get(Callers.CALLER);
        if (peer == null) {
            throw new IllegalStateException("a connection without a caller");
        }
        X509Certificate certificate = attributes.get(Callers.CERTIFICATE);
        return party(certificate == null ? peer : timed(peer, isOutOfTime(peer, certificate)), certificate);
    }

    /** A certificate that was not valid yet when its connection began becomes valid at its start time. */
    private boolean isOutOfTime(Caller peer, X509Certificate certificate) {
        Instant now = clock.now();
        return now.isAfter(certificate.getNotAfter().toInstant()) || (peer.expired() && isEarly(certificate, now));
    }

    private static boolean isEarly(X509Certificate certificate, Instant now) {
        return now.isBefore(certificate.getNotBefore().toInstant());
    }

    private Party party(Caller caller, @Nullable X509Certificate certificate) {
        boolean former = !caller.local()
                && caller.role().equals(Credentials.MANAGER_NAME)
                && caller.organization().equals(clusterId)
                && FormerManager.is(node(caller.nodeId()), certificate, services.membership());
        return new Party(former ? worker(caller) : caller, former, certificate);
    }

    private @Nullable Node node(String id) {
        return services.store().map(store -> store.view().get(Table.NODES, id)).orElse(null);
    }

    private static Caller worker(Caller caller) {
        return new Caller(
                caller.nodeId(),
                Credentials.WORKER_NAME,
                caller.organization(),
                caller.remoteAddress(),
                caller.local(),
                caller.expired(),
                caller.forwarded());
    }

    private static Caller timed(Caller peer, boolean expired) {
        return new Caller(
                peer.nodeId(), peer.role(), peer.organization(), peer.remoteAddress(), peer.local(), expired, false);
    }

    /**
     * @param caller the peer itself, or the original caller when the call was forwarded
     */
    private Optional<Status> refusal(Party peer, Party caller, MethodDescriptor<?, ?> method) {
        MethodRoles rule = rule(method);
        String role = caller.caller().role();
        if (caller.caller().isLimited() && !rule.allows(role) && !rule.forTeams()) {
            return denied("Permission denied: " + KnownService.shortName(method)
                    + " cannot be limited to your teams; ask an operator");
        }
        if (caller.caller().isTask() && !rule.forProxies() && !rule.insecure()) {
            return denied("Permission denied: " + KnownService.shortName(method) + " is not allowed on a task's socket,"
                    + " which reads only nodes, networks, services and tasks; use the certificate of a viewer");
        }
        List<String> roles = rule.allows(role) ? List.of(role) : rule.roles(); // a refusal lists the roles of nodes
        if (caller.caller().forwarded()) {
            return fault(peer, MANAGERS)
                    .map(fault -> wrapped("unauthorized forwarder role", fault))
                    .or(() -> rule.insecure() ? Optional.empty() : forwardedFault(caller, roles));
        }
        return rule.insecure()
                ? Optional.empty()
                : fault(caller, roles).map(fault -> wrapped("unauthorized peer role", fault));
    }

    public static boolean isForeign(MethodDescriptor<?, ?> method) {
        return FOREIGN.contains(String.valueOf(method.getServiceName()));
    }

    private static MethodRoles rule(MethodDescriptor<?, ?> method) {
        return isForeign(method)
                ? new MethodRoles(MANAGERS, false, ClientAccess.Role.VIEWER, true, false)
                : MethodRoles.of(method.getFullMethodName()).orElse(NOBODY);
    }

    /** Rule 7.9.2. */
    private Optional<Status> fault(Party party, List<String> roles) {
        Caller caller = party.caller();
        if (caller.nodeId().isEmpty() && caller.role().isEmpty()) {
            return denied("no client certificates in request");
        }
        if (!roles.contains(caller.role())) {
            return party.former() ? denied(former(caller))
                    : denied("Permission denied: remote certificate not part of OUs: " + listed(roles))
                            .map(RefusalCode.WRONG_ROLE::on);
        }
        if (isBlacklisted(caller.nodeId())) {
            return removed(caller);
        }
        if (!caller.organization().equals(clusterId)) {
            return denied(
                    "Permission denied: remote certificate not part of organization: " + caller.organization());
        }
        return caller.expired() ? denied(outOfTime(party)) : Optional.empty();
    }

    /**
     * Checks the original caller of a forwarded call (rule 7.9.4). Nodes that were removed from the cluster are refused
     * here too.
     */
    private Optional<Status> forwardedFault(Party party, List<String> roles) {
        Caller caller = party.caller();
        if (caller.nodeId().isEmpty() || caller.organization().isEmpty() || caller.role().isEmpty()) {
            return denied("Permission denied: missing information in forwarded request");
        }
        if (!roles.contains(caller.role())) {
            return denied(
                    party.former() ? former(caller)
                            : "Permission denied: unauthorized forwarded role, expecting: " + listed(roles));
        }
        if (isBlacklisted(caller.nodeId())) {
            return removed(caller);
        }
        if (!caller.organization().equals(clusterId)) {
            return denied("Permission denied: organization mismatch, expecting: " + clusterId);
        }
        return caller.expired() ? denied(outOfTime(party)) : Optional.empty();
    }

    private static Optional<Status> denied(String text) {
        return Optional.of(Status.PERMISSION_DENIED.withDescription(text));
    }

    private static Optional<Status> removed(Caller caller) {
        return denied("Permission denied: node " + caller.nodeId() + " was removed from swarm")
                .map(RefusalCode.CALLER_REMOVED.about(caller.nodeId())::on);
    }

    private static String former(Caller caller) {
        return "Permission denied: node " + caller.nodeId()
                + " was demoted to a worker, so its manager certificate is refused; send the request from a manager";
    }

    /** Names both times when the certificate is not valid yet, because a clock may be wrong. */
    private String outOfTime(Party party) {
        String which = "Permission denied: the certificate of node " + party.caller().nodeId();
        X509Certificate certificate = party.certificate();
        Instant now = clock.now();
        return certificate != null && isEarly(certificate, now)
                ? which + " is not valid before " + certificate.getNotBefore().toInstant() + ", and it is currently "
                        + now.truncatedTo(ChronoUnit.SECONDS)
                        + " at the manager: check the clocks of both machines. Until then all requests except its"
                        + " renewal are refused"
                : which + " has expired; all requests except its renewal are refused";
    }

    /** Formats a list as Go prints it. */
    private static String listed(List<String> roles) {
        return "[" + String.join(" ", roles) + "]";
    }

    private boolean isBlacklisted(String nodeId) {
        return services.store()
                .map(store -> store.view().get(Table.CLUSTERS, clusterId))
                .map(Cluster::getBlacklistedCertificatesMap)
                .filter(blacklist -> blacklist.containsKey(nodeId))
                .isPresent();
    }

    /** Formats a nested gRPC error as a Go server does. */
    private static Status wrapped(String what, Status inner) {
        return inner.withDescription(
                "Permission denied: " + what + ": rpc error: code = PermissionDenied desc = " + inner.getDescription());
    }
}
