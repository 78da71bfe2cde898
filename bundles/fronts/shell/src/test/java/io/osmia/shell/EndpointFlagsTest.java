package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.EndpointSpec.ResolutionMode;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.PortConfig.Protocol;
import io.osmia.wire.swarmkit.PortConfig.PublishMode;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Networks and published ports of services: from flags to specifications, and back to tables. */
class EndpointFlagsTest {

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        cli.control.networks.add(Samples.network("backid", "back", "10.0.1.0/24"));
        cli.control.networks.add(Samples.network("frontid", "front", "10.0.2.0/24"));
        cli.control.networks.add(Samples.network("ingressid", "ingress", "10.1.0.0/16"));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private Cli.Result create(String... flags) {
        List<String> words = new ArrayList<>(List.of("service", "create", "--name", "web", "--image", "nginx"));
        words.addAll(List.of(flags));
        return cli.run(words.toArray(String[]::new));
    }

    private ServiceSpec created(String... flags) {
        Cli.Result result = create(flags);
        assertThat(result.err()).isEmpty();
        return cli.control.onlyChange(CreateServiceRequest.class).getSpec();
    }

    private Cli.Result update(String... flags) {
        List<String> words = new ArrayList<>(List.of("service", "update", "web"));
        words.addAll(List.of(flags));
        return cli.run(words.toArray(String[]::new));
    }

    private ServiceSpec updated(String... flags) {
        Cli.Result result = update(flags);
        assertThat(result.err()).isEmpty();
        return cli.control.onlyChange(UpdateServiceRequest.class).getSpec();
    }

    private static PortConfig port(int published, int target, Protocol protocol, PublishMode mode) {
        return PortConfig.newBuilder()
                .setPublishedPort(published)
                .setTargetPort(target)
                .setProtocol(protocol)
                .setPublishMode(mode)
                .build();
    }

    private static PortConfig tcp(int published, int target) {
        return port(published, target, Protocol.TCP, PublishMode.INGRESS);
    }

    private static NetworkAttachmentConfig.Builder to(String networkId) {
        return NetworkAttachmentConfig.newBuilder().setTarget(networkId);
    }

    /** The service web with two networks and two ports, after allocation. */
    private Service.Builder web() {
        Service.Builder web = Samples.service("webid", "web", 1).toBuilder();
        web.getSpecBuilder().getTaskBuilder().addNetworks(to("backid").addAliases("www")).addNetworks(to("frontid"));
        EndpointSpec.Builder endpoint = web.getSpecBuilder()
                .getEndpointBuilder()
                .addPorts(tcp(8080, 80))
                .addPorts(tcp(0, 443));
        web.getEndpointBuilder().setSpec(endpoint).addPorts(tcp(8080, 80)).addPorts(tcp(30_000, 443));
        web.getEndpointBuilder().addVirtualIpsBuilder().setNetworkId("backid").setAddr("10.0.1.2/24");
        web.getEndpointBuilder().addVirtualIpsBuilder().setNetworkId("ingressid").setAddr("10.1.0.2/16");
        return web;
    }

    @Test
    void portsHaveAShortAndALongForm() {
        assertThat(created("--publish", "8080:80", "-p", "443", "--publish", "53:53/udp",
                "--publish", "published=9090,target=90,protocol=sctp,mode=host", "--publish", "target=70")
                .getEndpoint()
                .getPortsList())
                .containsExactly(
                        tcp(8080, 80),
                        tcp(0, 443),
                        port(53, 53, Protocol.UDP, PublishMode.INGRESS),
                        port(9090, 90, Protocol.SCTP, PublishMode.HOST),
                        tcp(0, 70));
    }

    @Test
    void portsOfSwarmctlAreThoseOfTheNodesOfTasks() {
        assertThat(created("--ports", "www:80:8080", "--ports", "dns:53/udp:53/udp", "--ports", "any:70")
                .getEndpoint()
                .getPortsList())
                .containsExactly(
                        port(8080, 80, Protocol.TCP, PublishMode.HOST).toBuilder().setName("www").build(),
                        port(53, 53, Protocol.UDP, PublishMode.HOST).toBuilder().setName("dns").build(),
                        port(0, 70, Protocol.TCP, PublishMode.HOST).toBuilder().setName("any").build());
    }

    @Test
    void networksAreGivenByNameOrIdWithWhatTheyNeed() {
        ServiceSpec spec = created("--network", "front", "--network", "name=backid,alias=www,alias=shop,ip=10.0.1.9",
                "--endpoint-mode", "dnsrr");
        assertThat(spec.getTask().getNetworksList())
                .containsExactly(
                        to("frontid").build(),
                        to("backid").addAliases("www").addAliases("shop").addAddresses("10.0.1.9").build());
        assertThat(spec.getEndpoint().getMode()).isEqualTo(ResolutionMode.DNSRR);
    }

    @Test
    void theDefaultsSayNothing() {
        assertThat(created("--endpoint-mode", "vip").hasEndpoint()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
        "--publish | 1:80:80 | malformed port '1:80:80', write it as 8080:80, 80, 53:53/udp or 127.0.0.1:8080:80, or as",
        "--publish | 80: | malformed port '80:': '' is not a number from 1 to 65535",
        "--publish | 0 | malformed port '0': '0' is not a number from 1 to 65535",
        "--publish | 65536:80 | malformed port '65536:80': '65536' is not a number from 0 to 65535",
        "--publish | 80/icmp | malformed port '80/icmp': the protocol is tcp, udp or sctp, not 'icmp'",
        "--publish | 8000-:80 | malformed port '8000-:80': '' is not a number from 8000 to 65535",
        "--publish | published=80 | malformed port 'published=80': add target=PORT",
        "--publish | target=80,mode=all | malformed port 'target=80,mode=all': the mode is ingress or host, not 'all'",
        "--publish | target=80,host | malformed part of port 'host', write it as published=8080,target=80,",
        "--publish | target=80,ip=1 | malformed port 'target=80,ip=1', write it as published=8080,target=80,",
        "--ports | 80 | malformed port '80', write it as web:80, web:80/tcp or web:80:8080",
        "--ports | a:53/udp:53/tcp | malformed port 'a:53/udp:53/tcp': protocol mismatch",
        "--network | alias=x | malformed network 'alias=x', write it as back or name=back,alias=db,ip=10.0.1.9",
        "--network | name=back,alias= | malformed network 'name=back,alias=', write it as",
        "--network | name=back,mac=1 | malformed network 'name=back,mac=1', write it as",
        "--network | name=back,ip=10.0.1 | malformed network 'name=back,ip=10.0.1': '10.0.1' is not an IPv4 address",
        "--network | \"\" | the name or id of the network is empty",
        "--endpoint-mode | both | Invalid value for option '--endpoint-mode'"
    })
    void whatMeansNothingIsRefusedWhenItIsTyped(String flag, String value, String refusal) {
        Cli.Result result = create(flag, value);
        assertThat(result.err()).startsWith("osmia: " + refusal).hasLineCount(1);
        assertThat(result.code()).isEqualTo(2);
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void aNetworkThatIsNotThereIsNamed() {
        assertThat(create("--network", "none").err())
                .isEqualTo("osmia: network none not found; 'osmia network ls' lists them\n");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void givenListsReplaceAll() {
        cli.control.services.add(web().build());
        ServiceSpec after = updated("--publish", "90", "--network", "name=back");
        assertThat(after.getEndpoint().getPortsList()).containsExactly(tcp(0, 90));
        assertThat(after.getTask().getNetworksList()).containsExactly(to("backid").build());
    }

    @Test
    void entriesAreAddedChangedAndTakenAway() {
        cli.control.services.add(web().build());
        ServiceSpec after = updated("--network-rm", "front", "--network-add", "name=back,alias=shop",
                "--publish-rm", "443", "--publish-add", "8080:81", "--publish-add", "53:53/udp");
        assertThat(after.getTask().getNetworksList()).containsExactly(to("backid").addAliases("shop").build());
        assertThat(after.getEndpoint().getPortsList())
                .containsExactly(tcp(8080, 81), port(53, 53, Protocol.UDP, PublishMode.INGRESS));
    }

    @Test
    void aPortOfTheTasksMovesToAnotherPublishedOne() {
        cli.control.services.add(web().build());
        assertThat(updated("--publish-add", "8081:80", "--publish-rm", "8080:80").getEndpoint().getPortsList())
                .containsExactly(tcp(0, 443), tcp(8081, 80));
    }

    @Test
    void withoutPortsThereIsNoEndpoint() {
        cli.control.services.add(web().build());
        assertThat(updated("--publish-rm", "80", "--publish-rm", "443").hasEndpoint()).isFalse();
    }

    @Test
    void whatIsNotThereCannotBeTakenAway() {
        cli.control.services.add(web().build());
        assertThat(update("--publish-rm", "8080").err())
                .isEqualTo(
                        "osmia: there is no port 8080 to remove; name it by its target port, as in 80 or 8080:80\n");
        assertThat(update("--publish-rm", "80/udp").code()).isEqualTo(1);
        assertThat(update("--publish-rm", "8081:80").code()).isEqualTo(1);
        assertThat(update("--network-rm", "ingress").err())
                .isEqualTo("osmia: there is no network ingress to remove\n");
        assertThat(cli.control.changes).isEmpty();
    }

    @Test
    void inspectShowsPortsNetworksAndVirtualAddresses() {
        Service.Builder web = web();
        PortConfig host = port(9090, 90, Protocol.TCP, PublishMode.HOST).toBuilder().setName("admin").build();
        web.getSpecBuilder().getEndpointBuilder().addPorts(host);
        web.getEndpointBuilder().setSpec(web.getSpec().getEndpoint()).addPorts(host);
        cli.control.services.add(web.build());
        assertThat(cli.run("service", "inspect", "web").out())
                .contains(
                        """
                        Ports              :
                          *:8080->80/tcp   : on every node
                          *:30000->443/tcp : on every node
                          9090->90/tcp     : on the nodes of its tasks, named admin
                        Networks           :
                          back             : 10.0.1.2, aliases www
                          front            : no virtual address
                          ingress          : 10.1.0.2
                        """);
    }

    @Test
    void lsKeepsThePortsAndDropsTheIdsOfALongLine() {
        cli.atTerminal = true;
        cli.control.services.add(web().build());
        cli.control.services.add(Samples.service("dbid", "db", 1));
        assertThat(cli.run("service", "ls").out())
                .isEqualTo(
                        """
                        ID     Name  Image       Replicas  Ports
                        --     ----  -----       --------  -----
                        dbid   db    osmia/host  0/1
                        webid  web   osmia/host  0/1       *:8080->80/tcp, *:30000->443/tcp
                        """);
        Service.Builder wide = Samples.service("wideid", "wide", 1).toBuilder();
        wide.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("x".repeat(30));
        cli.control.services.add(wide.build());
        assertThat(cli.run("service", "ls").out()).contains("Replicas  Ports", "*:8080->80/tcp, +1\n");
        wide.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("x".repeat(60));
        cli.control.services.set(2, wide.build());
        assertThat(cli.run("service", "ls").out()).startsWith("Name ").contains("*:8080->80/tcp, +1\n");
        cli.atTerminal = false;
        assertThat(cli.run("service", "ls").out()).contains("Ports", "*:8080->80/tcp, *:30000->443/tcp\n");
    }

    @Test
    void aRangeGivesAPortForEachNumberAndIsShownAsOne() {
        ServiceSpec spec = created("-p", "8000-8001:9000-9001", "-p", "70-71", "-p", "published=81-82,target=80");
        assertThat(spec.getEndpoint().getPortsList())
                .containsExactly(tcp(8000, 9000), tcp(8001, 9001), tcp(0, 70), tcp(0, 71), tcp(81, 80), tcp(82, 80));
        assertThat(cli.run("service", "inspect", "web").out()).contains("*:8000-8001->9000-9001/tcp", "*:?->70-71/tcp");
        assertThat(create("-p", "1-3:1-2").err()).contains("ranges of different lengths");
        assertThat(create("-p", "3-1").err()).contains("not a number from 3");
    }

    @Test
    void namesHaveFlags() {
        ServiceSpec spec = created("--dns", "10.0.0.2", "--dns-search", "a.test", "--dns-option", "ndots:2",
                "--list-starting-tasks");
        var dns = spec.getTask().getContainer().getDnsConfig();
        assertThat(List.of(dns.getNameservers(0), dns.getSearch(0), dns.getOptions(0))).containsExactly("10.0.0.2",
                "a.test", "ndots:2");
        assertThat(spec.getAnnotations().getLabelsMap()).containsEntry("osmia.list-starting-tasks", "true");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --publish-add 10.0.0.0/8:8080:80            | 10.0.0.0/8:8080,127.0.0.1::443
            --publish-add 0.0.0.0:8080:80               | 127.0.0.1::443
            --publish-rm 443                            | 127.0.0.1:8080
            --publish 8080:81                           | 127.0.0.1:8080
            --publish target=1,address=10.0.0.1         | 10.0.0.1::1
            --publish 90:90                             |
            """)
    void theLabelWithAddressesFollowsThePorts(String flags, String label) {
        Service.Builder web = web();
        web.getSpecBuilder().getAnnotationsBuilder().putLabels(ServiceSettings.PORT_ADDRESSES.key(),
                "127.0.0.1:8080,127.0.0.1::443");
        cli.control.services.add(web.build());

        assertThat(cli.run("service", "inspect", "web").out()).contains("127.0.0.1:8080->80/tcp",
                "127.0.0.1:30000->443/tcp");
        assertThat(updated(flags.split(" ")).getAnnotations().getLabelsMap().get(ServiceSettings.PORT_ADDRESSES.key()))
                .isEqualTo(label);
    }
}
