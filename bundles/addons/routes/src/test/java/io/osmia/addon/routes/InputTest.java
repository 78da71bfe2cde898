package io.osmia.addon.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.wire.HttpRoute;
import io.osmia.wire.RouteMiddleware;
import io.osmia.wire.TraefikRule;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Labels, options and certificates as users write them. */
class InputTest {

    private static List<String> addresses(Map<String, String> labels) {
        Service.Builder service = Service.newBuilder();
        service.getSpecBuilder().getAnnotationsBuilder().putAllLabels(labels);
        return ServiceRoute.of(service.build()).stream().map(each -> each.route().address()).toList();
    }

    @Test
    void spellingsOfOneRouteAreEqual() {
        assertThat(addresses(Map.of("osmia.route", "Shop.Example.ORG./api/:80, bücher.example:8080,*.example.org/:1")))
                .containsExactly("shop.example.org/api", "xn--bcher-kva.example", "*.example.org");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop:80", "a.org", "a.org:0", "a.org:65536", "https://a.org:80", "10.0.0.1:80",
        "a`b.org:80", "a.org/`:80", "a.org/{{:80", "-a.org:80", "a..org:80", "a.*.org:80", "a.org:80,"})
    void anInvalidRouteIsRefused(String route) {
        assertThatThrownBy(() -> HttpRoute.parse(route)).hasMessageContaining("such as shop.example.org");
    }

    @Test
    void onlyRoutersWithAResolverGetCertificates() {
        assertThat(addresses(Map.of("traefik.http.routers.a.rule",
                "Host(`a.org`, `b.org`) || Host(\"c.org\") && !Host(`no.org`)",
                "traefik.http.routers.a.tls.certResolver", "le", "traefik.http.routers.plain.rule", "Host(`plain.org`)",
                "traefik.tcp.routers.db.rule", "HostSNI(`db.d.org`)", "traefik.tcp.routers.db.tls.certresolver", "le",
                "traefik.tcp.routers.db.tls.domains[0].main", "*.d.org")))
                .containsExactly("a.org", "b.org", "c.org", "*.d.org");
    }

    @Test
    void ownCertificatesMayHaveAByteOrderMarkAndWindowsLineEnds() throws Exception {
        LocalCa ca = LocalCa.create();
        String file = "\uFEFF"
                + (ca.issue(List.of("a.localhost")) + ca.issue(List.of("*.b.localhost"))).replace("\n", "\r\n");

        assertThat(Issued.ofUser(file)).flatExtracting(Issued::names).containsExactly("a.localhost", "*.b.localhost");
        assertThatThrownBy(() -> Issued.ofUser(ca.root())).hasMessageContaining("no unencrypted private key");
    }

    @Test
    void unknownOptionsAreRefused() {
        assertThat(AcmeProvider.refusal(Map.of("name", "a.org")))
                .hasValue("the content certificate has no option 'name'");
        assertThat(AcmeProvider.refusal(Map.of())).isPresent();
        assertThat(SecretOptions.of(Map.of("names", "B.org, a.org")).names()).containsExactly("a.org", "b.org");
    }

    @Test
    void aRuleOrdersOnlyHostsThatItCanMatch() {
        assertThat(addresses(Map.of("traefik.http.routers.a.tls.certresolver", "le", "traefik.http.routers.a.rule",
                "Host(`own.org`) && (Host(`a.org`) || Header(`x`, `Host(b.org)`) || !(Host(`c.org`)))")))
                .containsExactly("own.org");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Host(`a.org`) && PathPrefix(`/admin`); middlewares; auth; true
            Host('a.org'; middleware; auth; true
            Host(`a.org`); tls; true; true
            Host(`a.org`); middlewares; https@swarm; false
            Host(`b.org`); middlewares; auth; false
            HostRegexp(`.+`); middlewares; errors; false
            PathPrefix(`/admin`); middlewares; auth; true
            """)
    void aRouteLeavesItsHostToRoutersThatWorkOrGuard(String rule, String option, String value, boolean precedes) {
        Service.Builder other = Service.newBuilder().setId("other");
        other.getSpecBuilder().getAnnotationsBuilder()
                .putAllLabels(Map.of("traefik.enable", "true", "traefik.http.routers.a.rule", rule,
                        "traefik.http.routers.a." + option, value,
                        "traefik.http.middlewares.https.redirectScheme.scheme", "https"));
        ServiceRoute route = new ServiceRoute(new HttpRoute("a.org", "", 80), Service.getDefaultInstance(),
                ServiceRoute.Source.ROUTE);

        assertThat(LabelRouter.of(List.of(other.build())).stream().anyMatch(router -> router.precedes(route)))
                .isEqualTo(precedes);
    }

    @Test
    void aRemovedRouteStaysWithItsOwnMiddlewareUntilItsTasksOrAnotherServiceEndIt() {
        String allowed = "traefik.http.middlewares.office.ipallowlist.sourcerange";
        Service.Builder web = Service.newBuilder().setId("web");
        web.getPreviousSpecBuilder().getAnnotationsBuilder().putAllLabels(Map.of(HttpRoute.LABEL, "a.org:80,b.org:81",
                RouteMiddleware.LABEL, "office", allowed, "10.1.0.0/16"));
        web.getSpecBuilder().getAnnotationsBuilder().putAllLabels(
                Map.of(HttpRoute.LABEL, "a.org:8080", RouteMiddleware.LABEL, "office", allowed, "10.2.0.0/16"));
        Service.Builder other = Service.newBuilder().setId("other");
        other.getSpecBuilder().getAnnotationsBuilder().putLabels(HttpRoute.LABEL, "b.org:90");

        List<ServiceRoute> routes = RouteTable.routes(List.of(web.build()), _ -> true);
        RouteTable table = new RouteTable(routes, routes.stream().collect(
                Collectors.toMap(ServiceRoute::route, _ -> new RouteTable.Backend(List.of("10.0.0.2"), List.of()))),
                Map.of(), Map.of(), ProxyFlags.of(List.of()), false, false);

        assertThat(routes).map(each -> each.route().port()).containsExactly(8080, 81);
        assertThat(TraefikFile.of(table, routes, Map.of(), "")).contains("10.1.0.0/16", "10.2.0.0/16");
        assertThat(RouteTable.routes(List.of(web.build()), _ -> false)).map(each -> each.route().port())
                .containsExactly(8080);
        assertThat(RouteTable.routes(List.of(web.build(), other.build()), _ -> true)).map(each -> each.route().port())
                .containsExactly(8080, 90);
    }

    @Test
    void aWildcardGetsNoRequestsOfAGuardedHost() {
        ServiceRoute wildcard = new ServiceRoute(new HttpRoute("*.a.org", "", 80), Service.getDefaultInstance(),
                ServiceRoute.Source.ROUTE);
        LabelRouter guard =
                new LabelRouter("admin", Service.getDefaultInstance(), TraefikRule.of("Host(`admin.a.org`)"), true);
        RouteTable table = new RouteTable(List.of(wildcard),
                Map.of(wildcard.route(), new RouteTable.Backend(List.of("10.0.0.2"), List.of()),
                        new HttpRoute("admin.a.org", "", 80),
                        new RouteTable.Backend(List.of("10.0.0.3"), List.of(guard))),
                Map.of(), Map.of(), ProxyFlags.of(List.of()), false, false);

        assertThat(TraefikFile.of(table, table.routes(), Map.of(), "")).contains("$`) && !Host(`admin.a.org`)");
    }
}
