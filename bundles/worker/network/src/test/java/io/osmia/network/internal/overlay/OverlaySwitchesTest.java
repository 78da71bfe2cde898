package io.osmia.network.internal.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.kernel.Machine;
import io.osmia.network.internal.kernel.RecordedInterfaces;
import io.osmia.wire.osmia.NetworkNews;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class OverlaySwitchesTest {

    private final List<String> commands = new ArrayList<>();
    private final Map<String, String> shown = new TreeMap<>();
    private final Machine machine = (input, command) -> {
        String words = String.join(" ", command).replace("nsenter --net=/run/netns/", "");
        if (words.contains(" show ")) {
            return shown.getOrDefault(words, "");
        }
        commands.add((words + "\n" + input).strip());
        return "";
    };

    private final NetworkState state = Facts.state(
            Facts.BACK,
            Facts.peer("back", "me", "10.0.0.2", "127.0.0.1"),
            Facts.peer("back", "other", "10.0.0.3", "192.168.0.2"));

    private void keep(OverlaySwitches overlay) throws IOException, InterruptedException {
        commands.clear();
        overlay.keep(state.get("back").orElseThrow());
    }

    @Test
    void aSwitchIsMadeOnceAndThenChanged() throws Exception {
        OverlaySwitches overlay = new OverlaySwitches(machine, new RecordedInterfaces(commands));
        keep(overlay);
        assertThat(commands).contains("ip netns add osm-n-4096").last().isEqualTo("""
                osm-n-4096 ip -batch -
                neigh replace 10.0.0.3 lladdr 02:42:0a:00:00:03 dev vx0 nud permanent""");
        keep(overlay);
        assertThat(commands).isEmpty();
        state.learn(NetworkNews.newBuilder().addGone("back/node/other").build());
        keep(overlay);
        assertThat(commands).hasSize(2).allMatch(command -> command.contains("-force") && command.contains(" del "));
    }

    private void aSwitchExists() {
        shown.put("osm-n-4096 ip link show dev br0 up", "2: br0: <UP>");
        shown.put("osm-n-4096 ip -d link show dev vx0 up",
                "vx0: <UP> mtu 1450 vxlan id 4096 local 127.0.0.1 srcport 0 0");
        shown.put("osm-n-4096 bridge fdb show dev vx0", """
                02:42:0a:00:00:03 master br0 static
                02:42:0a:00:00:03 dst 192.168.0.2 link-netnsid 0 self permanent
                02:42:0a:00:00:09 dst 192.168.0.9 link-netnsid 0 self permanent
                """);
        shown.put("osm-n-4096 ip neigh show dev vx0",
                "10.0.0.3 lladdr 02:42:0a:00:00:03\n10.0.0.9 lladdr 02:42:0a:00:00:09\n");
    }

    @Test
    void aNewProcessTakesOverWhatItFinds() throws Exception {
        aSwitchExists();
        shown.put("osm-gw ip addr show dev osm4096 up", "inet 10.0.0.2/24");
        keep(new OverlaySwitches(machine, new RecordedInterfaces(commands)));
        assertThat(commands).hasSize(2)
                .allMatch(command -> command.contains("02:42:0a:00:00:09") || command.contains("10.0.0.9"));
    }

    @Test
    void aSwitchWithoutAPortInTheGatewayGetsOneAndKeepsItsTasks() throws Exception {
        aSwitchExists();
        keep(new OverlaySwitches(machine, new RecordedInterfaces(commands)));
        assertThat(commands).contains("port hp0 to osm-gw osm4096 10.0.0.2/24")
                .noneMatch(command -> command.contains("netns del") || command.contains("del vx0"));
    }

    private void reports(String node, String address, int mtu) {
        var fact = Facts.peer("back", node, address, "127.0.0.1").toBuilder();
        fact.getPeerBuilder().setMtu(mtu);
        state.learn(Facts.news(fact.build()));
    }

    @Test
    void runningTasksGetTheSmallestMtuThatANodeReports() throws Exception {
        aSwitchExists();
        shown.put("osm-gw ip addr show dev osm4096 up", "inet 10.0.0.2/24");
        shown.put("osm-n-4096 ip -o link show type veth", "5: t0a000007@if2: <UP> mtu 1450 link-netns osm-t-a1");
        OverlaySwitches overlay = new OverlaySwitches(machine, new RecordedInterfaces(commands));
        reports("me", "10.0.0.2", 1500);
        reports("other", "10.0.0.3", 0);
        keep(overlay);
        assertThat(commands).noneMatch(command -> command.contains("mtu"));

        reports("other", "10.0.0.3", 9000);
        reports("small", "10.0.0.4", 1400);
        keep(overlay);
        assertThat(commands).startsWith("osm-t-a1 ip link set dev if2 mtu 1350",
                "osm-n-4096 ip -batch -\nlink set t0a000007 mtu 1350\nlink set br0 mtu 1350",
                "osm-n-4096 ip link set vx0 mtu 1350");
    }

    @Test
    void aStoredNetworkWithAReservedSubnetIsNotMade() {
        state.learn(Facts.news(Facts.network("back", 4096, "127.0.0.0/24")));
        assertThatThrownBy(() -> keep(new OverlaySwitches(machine, new RecordedInterfaces(commands))))
                .hasMessageContaining("reserved range 127.0.0.0/8");
        assertThat(commands).isEmpty();
    }
}
