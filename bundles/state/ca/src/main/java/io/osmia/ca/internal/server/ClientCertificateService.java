package io.osmia.ca.internal.server;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.osmia.ca.CaException;
import io.osmia.ca.root.RootCa;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.ClientRole;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ClientCertificatesGrpc;
import io.osmia.wire.osmia.IssueClientCertificateRequest;
import io.osmia.wire.osmia.IssueClientCertificateRequest.Role;
import io.osmia.wire.osmia.IssueClientCertificateResponse;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.osmia.ListClientCertificatesRequest;
import io.osmia.wire.osmia.ListClientCertificatesResponse;
import io.osmia.wire.osmia.RevokeClientCertificatesRequest;
import io.osmia.wire.osmia.RevokeClientCertificatesResponse;
import io.osmia.wire.swarmkit.BlacklistedCertificate;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.RootCA;
import io.osmia.wire.swarmkit.RootRotation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Issues and revokes certificates of people and programs. Runs on the leader, which can sign and knows the revoked
 * names.
 */
@Component(service = {BindableService.class, ClientCertificateService.class})
public final class ClientCertificateService extends ClientCertificatesGrpc.ClientCertificatesImplBase {

    private static final Logger LOG = LoggerFactory.getLogger(ClientCertificateService.class);

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

    /** Node ids and role names, which clients must not use because nodes and clients share the blacklist. */
    private static final Pattern OF_NODES = Pattern.compile("[0-9a-z]{25}|(?i:swarm-.*)");

    private final Store store;
    private final long term;
    private final String clusterId;
    private final Clock clock;
    private final Ids ids;

    @Activate
    public ClientCertificateService(
            @Reference Store store, @Reference ManagerRole role, @Reference Leadership leadership,
            @Reference Clock clock, @Reference Ids ids) {
        this(store, leadership.term(), role.clusterId(), clock, ids);
    }

    ClientCertificateService(Store store, long term, String clusterId, Clock clock, Ids ids) {
        this.store = store;
        this.term = term;
        this.clusterId = clusterId;
        this.clock = clock;
        this.ids = ids;
    }

    @Override
    public void issueClientCertificate(
            IssueClientCertificateRequest request, StreamObserver<IssueClientCertificateResponse> answer) {
        Instant now = clock.now();
        try {
            IssueClientCertificateResponse issued = sign(request, now);
            IssuedCertificate record = IssuedCertificate.newBuilder()
                    .setName(request.getName())
                    .setRole(role(request).orElseThrow().word())
                    .addAllTeams(request.getTeamsList())
                    .setIssued(Times.of(now))
                    .setExpires(request.getExpires())
                    .build();
            store.update(term, tx -> IssuedCertificates.add(tx, ids, record));
            Unary.answer(answer, issued);
        } catch (StatusRuntimeException refusal) {
            answer.onError(refusal);
        } catch (StoreException e) {
            refuse(answer, Status.UNAVAILABLE, e.getMessage() + "; try again");
        }
    }

    /** Issues a certificate, and keeps no record of it. Throws the refusal as a {@link StatusRuntimeException}. */
    public IssueClientCertificateResponse sign(IssueClientCertificateRequest request, Instant now) {
        Cluster cluster = store.view().get(Table.CLUSTERS, clusterId);
        if (cluster == null) {
            throw Status.UNAVAILABLE.withDescription("the cluster is still being initialized; try again")
                    .asRuntimeException();
        }
        String objection = objection(request, cluster, now);
        if (!objection.isEmpty()) {
            throw Status.INVALID_ARGUMENT.withDescription(objection).asRuntimeException();
        }
        try {
            return issue(request, cluster, now);
        } catch (CaException e) {
            throw Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException();
        }
    }

    @Override
    public void listClientCertificates(
            ListClientCertificatesRequest request, StreamObserver<ListClientCertificatesResponse> answer) {
        View view = store.view();
        Cluster cluster = view.get(Table.CLUSTERS, clusterId);
        Set<String> revoked = cluster == null ? Set.of() : cluster.getBlacklistedCertificatesMap().keySet();
        List<IssuedCertificate> issued = IssuedCertificates.all(view);
        Set<String> names = issued.stream().map(IssuedCertificate::getName).collect(Collectors.toSet());
        Stream<IssuedCertificate> withoutRecord = revoked.stream()
                .filter(name -> isClient(name) && !names.contains(name))
                .map(name -> IssuedCertificate.newBuilder().setName(name).build());
        Unary.answer(answer, ListClientCertificatesResponse.newBuilder()
                .addAllCertificates(Stream.concat(issued.stream(), withoutRecord)
                        .map(one -> one.toBuilder().setRevoked(revoked.contains(one.getName())).build())
                        .sorted(Comparator.comparing(IssuedCertificate::getName)
                                .thenComparing(one -> Times.of(one.getIssued())))
                        .toList())
                .build());
    }

    private String objection(IssueClientCertificateRequest request, Cluster cluster, Instant now) {
        String name = request.getName();
        if (!isClient(name)) {
            return nameRule(name);
        }
        if (cluster.containsBlacklistedCertificates(name)) {
            return "certificates of " + name + " were revoked; choose another name";
        }
        if (role(request).isEmpty()) {
            return "the role of a client is viewer, deployer or operator";
        }
        boolean limited = request.getRole() == Role.DEPLOYER || request.getRole() == Role.TEAM_VIEWER;
        if (limited == request.getTeamsList().isEmpty()) {
            return limited ? "this role needs at least one team"
                    : "the role " + request.getRole() + " cannot be limited to teams";
        }
        for (String team : request.getTeamsList()) {
            if (Teams.named(store.view(), team).isEmpty()) {
                return "team " + team + " not found; 'osmia team ls' lists the teams";
            }
        }
        return !request.hasExpires() || !Times.of(request.getExpires()).isAfter(now)
                ? "the certificate would be expired already"
                : "";
    }

    private static boolean isClient(String name) {
        return NAME.matcher(name).matches() && !OF_NODES.matcher(name).matches();
    }

    private static String nameRule(String name) {
        return "'" + name
                + "' cannot be the name of a client: it has at most 64 letters, digits and any of ._@-, and is"
                + " not a node id or a role";
    }

    private static Optional<ClientRole> role(IssueClientCertificateRequest request) {
        return switch (request.getRole()) {
            case VIEWER, TEAM_VIEWER -> Optional.of(ClientRole.VIEWER);
            case DEPLOYER -> Optional.of(ClientRole.DEPLOYER);
            case OPERATOR -> Optional.of(ClientRole.OPERATOR);
            case UNKNOWN, UNRECOGNIZED -> Optional.empty();
        };
    }

    private IssueClientCertificateResponse issue(
            IssueClientCertificateRequest request, Cluster cluster, Instant now) {
        String unit = role(request).orElseThrow().inCertificate(request.getTeamsList());
        RootCA root = cluster.getRootCa();
        RootRotation next = root.getRootRotation();
        ByteString certificate = root.hasRootRotation() ? next.getCaCert() : root.getCaCert();
        ByteString key = root.hasRootRotation() ? next.getCaKey() : root.getCaKey();
        if (key.isEmpty()) {
            throw new CaException(
                    "the cluster has no key to sign with: its certificates come from an external CA, which has"
                            + " to issue this one for O=" + clusterId + ", OU=" + unit + ", CN="
                            + request.getName());
        }
        byte[] signed = RootCa.signing(certificate.toByteArray(), key.toByteArray())
                .signClient(request.getPublicKey().toByteArray(), request.getName(),
                        unit, clusterId, Times.of(request.getExpires()), now);
        LOG.info("client {} has a certificate as {} until {}", request.getName(), request.getRole(),
                Times.of(request.getExpires()));
        return IssueClientCertificateResponse.newBuilder()
                .setCertificate(ByteString.copyFrom(signed).concat(next.getCrossSignedCaCert()))
                .setRoot(root.getCaCert().concat(next.getCaCert()))
                .build();
    }

    @Override
    public void revokeClientCertificates(
            RevokeClientCertificatesRequest request, StreamObserver<RevokeClientCertificatesResponse> answer) {
        String name = request.getName();
        if (!isClient(name)) {
            refuse(answer, Status.INVALID_ARGUMENT, nameRule(name));
            return;
        }
        try {
            store.update(term, tx -> {
                Cluster cluster = tx.get(Table.CLUSTERS, clusterId);
                // An entry without an expiry is kept, because it is unknown when the last certificate of this name
                // expires.
                return cluster == null || cluster.containsBlacklistedCertificates(name)
                        ? cluster
                        : tx.update(Table.CLUSTERS, cluster.toBuilder()
                                .putBlacklistedCertificates(name, BlacklistedCertificate.getDefaultInstance())
                                .build());
            });
        } catch (StoreException e) {
            refuse(answer, Status.UNAVAILABLE, e.getMessage() + "; try again");
            return;
        }
        LOG.info("the certificates of client {} are revoked", name);
        boolean unknown = IssuedCertificates.all(store.view()).stream().noneMatch(one -> one.getName().equals(name));
        Unary.answer(answer, RevokeClientCertificatesResponse.newBuilder().setUnknown(unknown).build());
    }

    private static void refuse(StreamObserver<?> answer, Status status, @Nullable String why) {
        answer.onError(status.withDescription(why).asRuntimeException());
    }
}
