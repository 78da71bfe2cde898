package io.osmia.addon.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.admission.AdmissionRequest;
import io.osmia.api.admission.ClusterView;
import io.osmia.api.admission.Finding;
import io.osmia.api.admission.Requester;
import io.osmia.api.admission.ReviewedService;
import io.osmia.api.admission.ReviewedService.Use;
import io.osmia.api.admission.TeamFacts;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.Mount;
import io.osmia.api.executor.Port;
import io.osmia.api.executor.TaskResources;
import io.osmia.api.executor.Workload;
import io.osmia.tck.AdmissionPolicyTck;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code SpecFieldsTest} in itests has a case for each field of a spec. */
class BaselinePolicyTest extends AdmissionPolicyTck {

    private static final Requester DEPLOYER = new Requester("ci", Requester.DEPLOYER, List.of("shop"));
    private static final String IMAGE = "ghcr.io/shop/web";

    private static final ClusterView CLUSTER = new ClusterView() {
        private final List<ClusterView.OtherService> blog =
                List.of(new ClusterView.OtherService("blog_web", "blog", Map.of()));

        @Override
        public List<TeamFacts> teams() {
            return List.of(
                    new TeamFacts("shop", List.of("shop_"), List.of("*.shop.org"),
                            List.of("/srv/shop", "/srv/shop/db/"), List.of()),
                    new TeamFacts("blog", List.of("blog_"), List.of("*.blog.test"), List.of(),
                            List.of(new TeamFacts.PortRange(9000, 9009)), List.of("shop_api")));
        }

        @Override
        public List<ClusterView.OtherService> servicesWithLabel(String prefix) {
            return prefix.endsWith(".blog.") ? blog : List.of();
        }

        @Override
        public List<ClusterView.OtherService> servicesWithPort(int port) {
            return port == 81 ? blog : List.of();
        }
    };

    private final Map<String, Object> settings = new HashMap<>();
    private final List<Port> ports = new ArrayList<>();
    private final List<Use> uses = new ArrayList<>(List.of(new Use("network", "shop_default", List.of())));
    private String hostname = "";

    @Override
    protected BaselinePolicy open() {
        return new BaselinePolicy((BaselinePolicy.Config) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {BaselinePolicy.Config.class},
                (_, method, _) -> settings.getOrDefault(method.getName(), method.getDefaultValue())));
    }

    @Override
    protected AdmissionRequest allowed() {
        return request(Map.of("osmia.route", "a.shop.org:80", "traefik.http.routers.a.rule", "Host(`a.shop.org`)"));
    }

    @Override
    protected AdmissionRequest objectionable() {
        return request(Map.of(), Mount.bind("/", "/host", true));
    }

    private AdmissionRequest request(Map<String, String> labels, Mount... mounts) {
        return AdmissionRequest.creating(new ReviewedService("shop_web", labels, "shop", "replicated", 1, IMAGE,
                Workload.builder(IMAGE).hostname(hostname).mounts(List.of(mounts)).build(), TaskResources.NONE, ports,
                Driver.NONE,
                List.of(), uses)).by(DEPLOYER).in(CLUSTER);
    }

    private String rules(AdmissionRequest request) {
        return open().review(request).stream().map(Finding::rule).reduce((one, next) -> one + " " + next).orElse("ok");
    }

    @ParameterizedTest
    @CsvSource({"/srv/shop/data,false,ok", "/srv//shop/db/x/,false,ok", "/srv/shop,true,ok",
        "/srv/shop,false,nested-binds",
        "/srv/shop/db,false,nested-binds", "/srv/shop/data/link,true,nested-binds", "/srv/shopping,true,bind-mounts",
        "/srv/shop/..,true,bind-mounts", "/srv/shop/.,false,bind-mounts",
        "/srv/shop/{{.Service.Labels.a}},true,bind-mounts",
        "/run//docker.sock,true,docker-socket"})
    void bindMounts(String source, boolean readOnly, String rule) {
        assertThat(rules(request(Map.of(), Mount.bind(source, "/data", readOnly)))).isEqualTo(rule);
    }

    @ParameterizedTest
    @CsvSource({"/srv/shop/data,Z,ok", "/srv/shop,z,ok", "/srv/shop,Z,profiles"})
    void relabelling(String source, String option, String rule) {
        assertThat(
                rules(request(Map.of("osmia.selinux-relabel", "/data:" + option), Mount.bind(source, "/data", true))))
                .isEqualTo(rule);
    }

    @ParameterizedTest
    @CsvSource({"shop_data,ok", "'',ok", "{{.Service.Name}}-{{ .Task.Slot }},ok", "blog_data,volumes",
        "shop_/../blog_data,volumes",
        "shop_{{.Service.Labels.a}},volumes", "shop{{.Task.Slot}}_data,volumes"})
    void volumes(String source, String rule) {
        assertThat(rules(request(Map.of(), Mount.volume(source, "/data", false)))).isEqualTo(rule);
    }

    @ParameterizedTest
    @CsvSource({"80,ok", "0,ok", "81,ports", "22,ports", "9009,ports", "9010,ok"})
    void ports(int port, String rule) {
        ports.add(new Port("", Port.Protocol.TCP, 80, port));
        assertThat(rules(allowed())).isEqualTo(rule);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            osmia.route; a.shop.org/api:80, B.SHOP.ORG:81; ok
            osmia.route.preview; a.shop.org:80,blog.org/a.shop.org:80; routes
            osmia.route.proxy; true; labels
            traefik.http.routers.a.rule; (Host(`a.shop.org`) || Host("b.shop.org")) && !(Path(`/(a`) || Path(`/b`)); ok
            traefik.http.routers.a.rule; Host(`a.shop.org`) && Path(`/a`) || Path(`/b`); proxy-labels
            traefik.http.routers.a.rule; Host(`a.shop.org`, `blog.org`); proxy-labels
            traefik.http.routers.a.rule; !(Host(`a.shop.org`)); proxy-labels
            traefik.http.routers.a.rule; Path(`/`) /* && Host(`a.shop.org`) && */; proxy-labels
            traefik.http.routers.a.rule; HostRegexp(`.shop.org`); proxy-labels
            Traefik.TCP.Routers.a.Rule; HostSNI(`*`); proxy-labels
            traefik.http.routers.a.tls.domains[0].main; blog.org; proxy-labels
            traefik.http.routers.a.service; api@internal; proxy-labels
            traefik.http.routers.a.service; own@swarm; ok
            traefik.http.routers.a.middlewares; https,blog@swarm; proxy-labels
            traefik.http.services.blog.loadbalancer.server.port; 80; proxy-labels
            traefik.http.services.a.loadbalancer.server.url; http://blog_web; proxy-labels
            traefik.http.middlewares.a.redirectscheme.scheme; https; ok
            caddy; blog.org; proxy-labels
            traefik.http.routers.a.rule; Host(`a.shop.org`) && Host(`blog.org`); proxy-labels
            traefik.http.routers.a.tls.domains[0].main; blog.org a.shop.org; proxy-labels
            osmia.route.middlewares; own,a.shop.org=https@swarm; ok
            osmia.route.middlewares; a.shop.org=blog@swarm; proxy-labels
            """)
    void labels(String key, String value, String rule) {
        assertThat(rules(request(Map.of(key, value, "traefik.http.services.own.loadbalancer.server.port", "80"))))
                .isEqualTo(rule);
    }

    @Test
    void settingsWidenAndNarrowTheRules() {
        uses.add(new Use("login", "ghcr.io", List.of()));
        AdmissionRequest operator = objectionable().by(new Requester("alice", Requester.OPERATOR, List.of()));
        assertThat(rules(operator)).isEqualTo("ok");
        assertThat(rules(objectionable())).isEqualTo("bind-mounts logins");

        settings.putAll(Map.of("everybody", true, "limits", true, "registries", new String[] {"ghcr.io/sho"}, "allow",
                new String[] {"limits@blog"}));
        assertThat(rules(operator)).isEqualTo("bind-mounts registries limits");

        settings.putAll(Map.of("registries", new String[] {"ghcr.io"}, "logins", new String[] {"ghcr.io/shop@shop"},
                "allow", new String[] {"limits@shop", "bind-mounts"}));
        assertThat(rules(objectionable())).isEqualTo("ok");
    }

    @Test
    void aHugeSpecIsNoFaultOfThePolicy() {
        Map<String, String> labels = new HashMap<>();
        IntStream.range(0, 1100)
                .forEach(i -> labels.put("traefik.http.routers.r" + i + ".rule", "Host(" + "``,".repeat(i)));
        assertThat(open().review(request(labels, Mount.bind("/a".repeat(100_000), "/a", true)))).hasSize(50);
    }

    @ParameterizedTest
    @CsvSource({"proxy,blog_db,aliases", "proxy,pay.blog.org,aliases", "proxy,shop_db.internal,ok",
        "shop_api,blog_db,aliases",
        "proxy,{{.Service.Labels.a}},aliases", "proxy,{{.Service.Name}}-{{.Task.Slot}},ok", "proxy,db-1,ok",
        "proxy,a.shop.org,ok",
        "shop_default,pay.blog.org,ok", "shop_default,pay.blog.test,aliases", "shop_default,blog_db,aliases"})
    void hostNames(String network, String name, String rule) {
        uses.set(0, new Use("network", network, List.of()));
        hostname = name;
        assertThat(rules(allowed())).isEqualTo(rule);
    }

    @Test
    void aServiceNeedsANetworkOrARoute() {
        uses.clear();

        assertThat(rules(request(Map.of()))).isEqualTo("default-bridge");
        assertThat(rules(allowed())).isEqualTo("ok");
    }
}
