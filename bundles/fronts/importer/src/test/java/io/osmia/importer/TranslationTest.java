package io.osmia.importer;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.TextFormat;
import io.osmia.settings.DockerSocket;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.StoreSnapshot;
import io.osmia.wire.swarmkit.UpdateNodeRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TranslationTest {

    @Test
    void aMountOfDockersSocketKeepsItsSwarmRoutes() throws Exception {
        ServiceSpec spec = service("task { container { mounts { source: '/var/run/docker.sock' target: '/s' } } }");

        assertThat(DockerSocket.of(ImportedSpecs.portable(spec, List.of()))).isEqualTo(DockerSocket.SWARM);
    }

    @Test
    void oldNetworksMoveToTheTaskAndKnownNodeIdsBecomeHostNames() throws Exception {
        ServiceSpec old = service("""
                networks { target: 'n' } task { placement { constraints: ['node.id != abc', 'node.id==gone'] } }""");
        StoreSnapshot swarm = store("nodes { id: 'abc' description { hostname: 'h1' } }");

        assertThat(ImportedSpecs.portable(old, swarm.getNodesList())).isEqualTo(
                service("""
                task { networks { target: 'n' } placement { constraints: ['node.hostname!=h1', 'node.id==gone'] } }"""));
    }

    @Test
    void differencesIgnoreTheOrderOfLabelsAndEmptyMessages() throws Exception {
        ServiceSpec one = service("annotations { labels { key: 'a' } labels { key: 'b' } } global {} update {}");
        ServiceSpec other = service("annotations { labels { key: 'b' } labels { key: 'a' } } task { force_update: 1 }");

        assertThat(Differences.between(one, other)).containsExactlyInAnyOrder("task.force_update", "global");
    }

    @Test
    void theCurrentNodeOfAHostAddsItsLabelsAndOverwritesNone() throws Exception {
        StoreSnapshot swarm = store("""
                nodes { description { hostname: 'h1' } status { state: READY }
                        spec { annotations { labels { key: 'zone' value: 'a' } labels { key: 'disk' value: 'ssd' } } } }
                nodes { description { hostname: 'h1' } status { state: DOWN }
                        spec { annotations { labels { key: 'stale' } } } }
                nodes { description { hostname: 'h2' } spec { annotations { labels { key: 'zone' } } } }""");
        StoreSnapshot cluster = store("""
                nodes { description { hostname: 'H1' } spec { annotations { labels { key: 'zone' value: 'b' } } } }""");

        NodeLabels labels = new NodeLabels(swarm.getNodesList(), cluster.getNodesList());

        assertThat(labels.findings()).map(TranslationTest::brief)
                .containsExactly("h1 UPDATE", "h1 DIFFERS", "h2 SKIPPED");
        UpdateNodeRequest update = (UpdateNodeRequest) labels.changes().getFirst().request().apply(Map.of());
        assertThat(update.getSpec().getAnnotations().getLabelsMap()).isEqualTo(Map.of("zone", "b", "disk", "ssd"));
    }

    @Test
    void volumesAndTheAddressPoolAreReportedUntilTheClusterHasThem() throws Exception {
        String volume = "volumes { spec { annotations { name: 'data' } driver { name: 'nfs' } } }";
        StoreSnapshot swarm = store("clusters { defaultAddressPool: '172.20.0.0/14' } " + volume);
        StoreSnapshot prepared =
                store("clusters { spec { annotations { labels { key: 'osmia.default-addr-pool' } } } } " + volume);

        assertThat(Leftovers.of(swarm, store("clusters {}"))).map(TranslationTest::brief)
                .containsExactly("default-addr-pool SKIPPED", "data REFUSED");
        assertThat(Leftovers.of(swarm, prepared)).map(TranslationTest::brief).containsExactly("data UNCHANGED");
    }

    @Test
    void aStackBringsWhatItUsesAndTheNetworksThatNameTheirSubnet() throws Exception {
        StoreSnapshot swarm = store("""
                services { id: 'web' spec { annotations { labels { key: 'com.docker.stack.namespace' value: 'shop' } }
                           networks { target: 'used' } task { container { secrets { secret_id: 'key' } } } } }
                services { id: 'other' } secrets { id: 'key' } secrets { id: 'foreign' }
                networks { id: 'used' } networks { id: 'unused' }
                networks { id: 'fixed' spec { driver_config { name: 'overlay' } ipam { configs {} } } }""");

        assertThat(StackSelection.of(swarm, Set.of("shop")))
                .isEqualTo(swarm.toBuilder().removeServices(1).removeSecrets(1).removeNetworks(1).build());
    }

    @Test
    void numbersAndPortsCollideOnlyOnTheSameMachines() throws Exception {
        String both = """
                nodes { description { hostname: '%s' } }
                networks { spec { annotations { name: 'old' } }
                           driver_state { options { key: 'com.docker.network.driver.overlay.vxlanid_list' value: '4096' } } }
                services { spec { annotations { name: '%s' } } endpoint { ports { published_port: 30000 } } }""";
        StoreSnapshot swarm = store(both.formatted("h1", "a"));

        assertThat(new Coexistence(swarm, store(""), store(both.formatted("H1", "b"))).findings())
                .map(TranslationTest::brief).containsExactly("old WARNING", "30000/tcp WARNING");
        assertThat(new Coexistence(swarm, store(""), store(both.formatted("h2", "b"))).findings()).isEmpty();
    }

    @Test
    void aStoppedServiceLacksThePortsThatItWouldTakeFromTheSwarm() throws Exception {
        assertThat(ImportedSpecs.besideSwarm(
                service("endpoint { ports { published_port: 51821 } ports { protocol: UDP published_port: 51821 } }")))
                .isEqualTo(service("endpoint { ports { published_port: 51821 } }"));
    }

    private static String brief(Finding finding) {
        return finding.name() + " " + finding.outcome();
    }

    private static ServiceSpec service(String text) throws TextFormat.ParseException {
        return TextFormat.parse(text, ServiceSpec.class);
    }

    private static StoreSnapshot store(String text) throws TextFormat.ParseException {
        return TextFormat.parse(text, StoreSnapshot.class);
    }
}
