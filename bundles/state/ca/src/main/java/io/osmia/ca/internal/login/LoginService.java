package io.osmia.ca.internal.login;

import static com.google.common.base.Preconditions.checkArgument;
import static io.osmia.store.RecordKind.ISSUERS;
import com.google.protobuf.Timestamp;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.osmia.ca.internal.server.ClientCertificateService;
import io.osmia.roles.Clock;
import io.osmia.roles.Leadership;
import io.osmia.store.Store;
import io.osmia.store.Teams;
import io.osmia.store.View;
import io.osmia.transport.IssuerUrls;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.ClientRole;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ExchangeTokenRequest;
import io.osmia.wire.osmia.ExchangeTokenResponse;
import io.osmia.wire.osmia.IssueClientCertificateRequest;
import io.osmia.wire.osmia.IssuedCertificate;
import io.osmia.wire.osmia.IssuerName;
import io.osmia.wire.osmia.ListIssuersRequest;
import io.osmia.wire.osmia.ListIssuersResponse;
import io.osmia.wire.osmia.LoginsGrpc;
import io.osmia.wire.osmia.TrustedIssuer;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Serves {@code osmia.v1.Logins}, on the leader. A login writes nothing to the store. */
@Component(service = BindableService.class)
public final class LoginService extends LoginsGrpc.LoginsImplBase {

    private static final Duration LIFETIME = Duration.ofHours(1);

    private final Store store;
    private final long term;
    private final Clock clock;
    private final ClientCertificateService certificates;

    /** Its library is loaded by the first login, and not by the start of the node. */
    private @Nullable TokenVerifier verifier;

    @Activate
    public LoginService(@Reference Store store, @Reference Leadership leadership, @Reference Clock clock,
            @Reference ClientCertificateService certificates) {
        this.store = store;
        this.term = leadership.term();
        this.clock = clock;
        this.certificates = certificates;
    }

    @Override
    public void setIssuer(TrustedIssuer issuer, StreamObserver<TrustedIssuer> answer) {
        try {
            check(issuer);
        } catch (IllegalArgumentException e) {
            throw Status.INVALID_ARGUMENT.withDescription("issuer " + issuer.getName() + ": " + e.getMessage())
                    .asRuntimeException();
        }
        Unary.answer(answer, store.update(term, tx -> {
            ISSUERS.put(tx, issuer.getName(), issuer);
            return issuer;
        }));
    }

    private void check(TrustedIssuer issuer) {
        checkArgument(issuer.getName().matches("[a-z0-9][a-z0-9-]{0,62}"),
                "the name of an issuer has up to 63 lower-case letters, digits and hyphens, and does not begin"
                        + " with a hyphen");
        IssuerUrls.discovery(issuer.getUrl());
        checkArgument(!issuer.getAudience().isEmpty() && !issuer.getNameClaim().isEmpty(),
                "the audience and the claim for the name must not be empty");
        checkArgument(issuer.getClaimsCount() > 0,
                "give at least one --claim; without one, every customer of the issuer could log in");
        checkArgument(issuer.getDevice() || issuer.getClientSecret().isEmpty(),
                "only the device flow uses a client secret");
        ClientRole role = ClientRole.of(issuer.getRole())
                .orElseThrow(() -> new IllegalArgumentException("the role is viewer, deployer or operator"));
        checkArgument(role != (issuer.getTeamsCount() == 0 ? ClientRole.DEPLOYER : ClientRole.OPERATOR),
                "a deployer needs a team, and an operator cannot have one");
        for (String team : issuer.getTeamsList()) {
            checkArgument(Teams.named(store.view(), team).isPresent(),
                    "team %s not found; 'osmia team ls' lists the teams", team);
        }
    }

    @Override
    public void removeIssuer(IssuerName request, StreamObserver<IssuerName> answer) {
        Unary.answer(answer, store.update(term, tx -> {
            if (!ISSUERS.keys(tx).contains(request.getName())) {
                throw Status.NOT_FOUND
                        .withDescription("issuer " + request.getName() + " not found; 'osmia issuer ls' lists them")
                        .asRuntimeException();
            }
            ISSUERS.remove(tx, request.getName());
            return request;
        }));
    }

    @Override
    public void listIssuers(ListIssuersRequest request, StreamObserver<ListIssuersResponse> answer) {
        Unary.answer(answer, ListIssuersResponse.newBuilder().addAllIssuers(issuers("")).build());
    }

    /** @param name empty for all */
    private List<TrustedIssuer> issuers(String name) {
        View view = store.view();
        return ISSUERS.keys(view).stream().filter(one -> name.isEmpty() || one.equals(name)).sorted()
                .map(one -> ISSUERS.get(view, one)).toList();
    }

    @Override
    public void getDeviceIssuer(IssuerName request, StreamObserver<TrustedIssuer> answer) {
        List<TrustedIssuer> offered = issuers(request.getName()).stream().filter(TrustedIssuer::getDevice)
                .map(one -> TrustedIssuer.newBuilder().setUrl(one.getUrl()).setAudience(one.getAudience())
                        .setClientSecret(one.getClientSecret()).build())
                .distinct()
                .toList();
        if (offered.size() != 1) {
            throw Status.FAILED_PRECONDITION.withDescription(offered.isEmpty()
                    ? "no such issuer is trusted for the device flow; give --token FILE, or ask for 'osmia issuer set --device'"
                    : "several issuers are trusted for the device flow; choose one with --issuer").asRuntimeException();
        }
        Unary.answer(answer, offered.getFirst());
    }

    @Override
    public void exchangeToken(ExchangeTokenRequest request, StreamObserver<ExchangeTokenResponse> answer) {
        List<TrustedIssuer> trusted = issuers(request.getName());
        Map<String, Object> claims = verifier().claims(request.getToken(), trusted);
        Grant grant = Grant.of(claims, trusted.stream().flatMap(this::withExistingTeams).toList())
                .orElseThrow(() -> TokenVerifier.refused(
                        "the claims of " + claims.get("sub") + " match no role; compare them with 'osmia issuer ls'"));
        Instant now = clock.now();
        Timestamp expires = Times.of(now.plus(LIFETIME).truncatedTo(ChronoUnit.SECONDS));
        IssueClientCertificateRequest wanted = IssueClientCertificateRequest.newBuilder()
                .setName(grant.name())
                .setRole(grant.role().inRequest(grant.teams()))
                .addAllTeams(grant.teams())
                .setExpires(expires)
                .setPublicKey(request.getPublicKey())
                .build();
        Unary.answer(answer, ExchangeTokenResponse.newBuilder()
                .setIssued(certificates.sign(wanted, now))
                .setHolder(IssuedCertificate.newBuilder().setName(grant.name()).setRole(grant.role().word())
                        .addAllTeams(grant.teams()).setExpires(expires))
                .build());
    }

    /** An entry whose teams were all removed gives nothing: without teams it would give the whole cluster. */
    private Stream<TrustedIssuer> withExistingTeams(TrustedIssuer issuer) {
        List<String> teams =
                issuer.getTeamsList().stream().filter(team -> Teams.named(store.view(), team).isPresent()).toList();
        return teams.isEmpty() && issuer.getTeamsCount() > 0 ? Stream.empty()
                : Stream.of(issuer.toBuilder().clearTeams().addAllTeams(teams).build());
    }

    private synchronized TokenVerifier verifier() {
        if (verifier == null) {
            verifier = new TokenVerifier();
        }
        return verifier;
    }
}
