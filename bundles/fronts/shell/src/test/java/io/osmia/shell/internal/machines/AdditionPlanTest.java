package io.osmia.shell.internal.machines;

import io.osmia.model.Sha256;
import io.osmia.shell.internal.machines.SystemPackages.Engine;
import io.osmia.shell.internal.ssh.SshTarget;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.NodeStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class AdditionPlanTest {

    @TempDir
    Path dir;

    /** @param things what the survey has found, such as programs */
    private static Machine machine(String name, String system, String things, String... facts) {
        return new Machine(SshTarget.parse(name), Stream.of(
                Stream.of("hostname=" + name, "cpu=x86_64", "system=" + system.split(" ", 2)[0],
                        "release=" + system.split(" ", 2)[1]),
                Stream.of(things.split(" ")).map("has="::concat), Stream.of(facts)).flatMap(some -> some).toList());
    }

    private static AdditionPlan plan(String roles, int newcomers) {
        List<Node> members = new ArrayList<>();
        for (char role : roles.toCharArray()) {
            Node.Builder node = Node.newBuilder().setId("m" + members.size());
            node.getSpecBuilder().setDesiredRole(role == 'M' ? NodeRole.MANAGER : NodeRole.WORKER);
            node.getStatusBuilder().setState(NodeStatus.State.READY);
            node.getDescriptionBuilder().setHostname(node.getId()).getEngineBuilder().putLabels("osmia.executor.none",
                    "true");
            members.add(node.build());
        }
        return new AdditionPlan(
                IntStream.range(0, newcomers).mapToObj(i -> machine("n" + i, "debian 13", "apt-get")).toList(),
                members.isEmpty(), members, new JoinNetwork("10.0.5.1:4242", true), null);
    }

    @ParameterizedTest
    @CsvSource({"'', M, ''", "'', MW, ''", "'', MMMW, ''", "M, W, ''", "M, MM, ''", "MW, M, m1", "MWM, '', m1",
        "MW, MM, ''",
        "MWW, '', ''", "MWWW, W, ''", "MM, M, ''", "MMM, W, ''"})
    void noPlanEndsWithTwoManagers(String members, String newcomers, String promoted) {
        AdditionPlan plan = plan(members, newcomers.length());
        assertThat(plan.machines().stream().map(one -> plan.isManager(one) ? "M" : "W").collect(Collectors.joining()))
                .isEqualTo(newcomers);
        assertThat(plan.promoted().map(Node::getId).orElse("")).isEqualTo(promoted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            debian 13    | apt-get tar                      |        | docker.io git iproute2 nftables restic rsync wireguard-tools wireguard-go | false
            debian 13    | apt-get tar ip dockerd wireguard | podman | git nftables podman restic rsync wireguard-tools                          | false
            ubuntu 22.04 | apt-get tar ip nft wireguard wg  |        | docker.io git rsync                                                       | true
            amzn 2023    | dnf tar ip                       |        | docker git nftables rsync wireguard-tools                                 | true
            rocky 10.0   | dnf tar ip nft epel              |        | git podman restic rsync wireguard-tools                                   | false
            """)
    void eachSystemGetsThePackagesThatItHas(String system, String things, @Nullable Engine wanted, String packages,
            boolean lacksRestic) {
        SystemPackages choice = new SystemPackages(machine("n1", system, things));
        assertThat(choice.forNode(choice.engine(Optional.ofNullable(wanted)), true))
                .containsExactly(packages.split(" "));
        assertThat(choice.lackOfRestic().isPresent()).isEqualTo(lacksRestic);
    }

    @ParameterizedTest
    @CsvSource({"amzn 2023, dnf, podman", "ubuntu 22.04, apt-get, podman", "rocky 10.0, dnf, docker"})
    void anEngineThatTheSystemLacksIsRefused(String system, String things, Engine wanted) {
        assertThatThrownBy(() -> new SystemPackages(machine("n1", system, things)).forNode(wanted, true))
                .hasMessageContainingAll("no usable package of " + wanted, "Nothing was changed");
    }

    @Test
    void aRebuiltPackageOfTheSameVersionIsInstalled() throws IOException {
        Path file = Files.writeString(dir.resolve("osmia.deb"), "first build");
        Machine upgraded = machine("n1", "debian 13", "package apt-get wg wireguard", "installed=100",
                "build=" + HexFormat.of().formatHex(Sha256.of(Files.readAllBytes(file))));
        List<PackageFile> first = Installation.checked(List.of(file));
        assertThat(Installation.forUpgrade(upgraded, first).text()).isEmpty();

        Files.writeString(file, "second build");
        assertThat(Installation.forUpgrade(upgraded, first).text()).as("a command hashes the file once").isEmpty();
        assertThat(Installation.forUpgrade(upgraded, Installation.checked(List.of(file))).text())
                .isEqualTo("osmia.deb");
    }
}
