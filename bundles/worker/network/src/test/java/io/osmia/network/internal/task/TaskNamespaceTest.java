package io.osmia.network.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.kernel.RecordedInterfaces;
import io.osmia.network.internal.task.TaskNamespace.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** A task, and a container that its engine has connected to another network as well. */
class TaskNamespaceTest {

    private final List<String> commands = new ArrayList<>();
    private String interfaces = "2: eth0@if9: <UP> mtu 1500 \\    link/ether 02:42:ac:11:00:02 link-netnsid 0\n";
    private final TaskNamespace connection = new TaskNamespace((input, command) -> {
        String words = String.join(" ", command).replace("nsenter --net=/run/netns/", "");
        if (words.endsWith("link show type veth")) {
            return interfaces;
        }
        commands.add((words + "\n" + input).strip());
        return "";
    }, new RecordedInterfaces(commands), "a1");

    @Test
    void itKeepsItsInterfaceAndItsWayOut() throws Exception {
        connection.enter(OptionalLong.of(7));
        connection.join(new Link(
                Facts.BACK.getNetwork(), Facts.peer("back", "me", "10.0.0.2", "127.0.0.1").getPeer(), "10.0.0.9",
                1450));
        assertThat(commands).containsExactly("attach osm-t-a1 7", "port t0a000009 to osm-t-a1 osm0 10.0.0.9/24");
    }

    @Test
    void aNewTaskNeedsNoProgram() throws Exception {
        Link link = new Link(Facts.BACK.getNetwork(), Facts.peer("back", "me", "10.0.0.2", "127.0.0.1").getPeer(),
                "10.0.0.9", 1450);

        connection.connect(List.of(link), connection.enter(OptionalLong.of(7)));

        assertThat(commands).containsExactly("attach osm-t-a1 7", "port t0a000009 to osm-t-a1 eth0 10.0.0.9/24",
                "route osm-t-a1 10.0.0.2");
    }

    @Test
    void itIsLeftAsItWas() throws Exception {
        interfaces += "3: osm0@if4: <UP> mtu 1450 \\    link/ether 02:42:0a:00:00:09 link-netns osm-n-4096\n";
        connection.remove();
        assertThat(commands).satisfiesExactly(
                command -> assertThat(command).isEqualTo("osm-t-a1 ip link del osm0"),
                command -> assertThat(command).endsWith("route_localnet=0"),
                command -> assertThat(command).isEqualTo("osm-t-a1 nft delete table ip osm_vip"),
                command -> assertThat(command).isEqualTo("ip netns del osm-t-a1"));
    }
}
