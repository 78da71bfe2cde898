package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.util.List;

/** The administrator's machine. It has this build, no node, and an SSH login at the public address of each server. */
final class Laptop {

    final Machine machine;

    Laptop(Site site) throws IOException, InterruptedException {
        machine = new Machine(site, "laptop", 9, Engine.DOCKER);
        machine.boot();
        machine.sh("""
                ip link set eth1 down
                systemctl stop docker.socket docker containerd
                ln -s /media/osmia.deb .
                apt install --yes ./osmia.deb
                ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519
                echo 'StrictHostKeyChecking accept-new' >.ssh/config
                """);
    }

    /** As in the guide, {@code n2} has no login for root. */
    void getLogin(Machine server) throws IOException, InterruptedException {
        machine.sh("printf 'Host %s\\nHostName %s\\n' >>.ssh/config".formatted(server, server.publicAddress));
        server.sh("""
                useradd --create-home admin
                echo 'admin ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin
                echo '%s' | install -D -m 644 /dev/stdin ~%s/.ssh/authorized_keys
                """.formatted(machine.sh("cat .ssh/id_ed25519.pub"), server.name.equals("n2") ? "admin" : "root"));
    }

    /** Runs the first command of the production guide. */
    void createCluster(List<Machine> servers) throws IOException, InterruptedException {
        machine.awaitTraining();
        Site.progress("node add begins");
        String output = machine.sh("exec 2>&1\n" + Guide.PRODUCTION.commands("Install", 0));
        Site.progress("node add has ended:\n" + output);
        assertThat(output).contains("Nodes join at 10.0.5.1:4242, and use WireGuard. ")
                .doesNotContain("no firewall rule lets");
        String secret = machine.sh("osmia cluster join-token --quiet manager").replaceFirst(".*-", "");
        for (Machine server : servers) {
            assertThat(server.sh(
                    "grep -rls -D skip %s /etc /run/osmia* /root /home /tmp /var/tmp /var/log /var/lib/osmia/conf /proc/$(systemctl show -P MainPID osmia)/environ || true"
                            .formatted(secret)))
                    .as("files with the token on %s", server).isEmpty();
        }
        assertThat(machine.sh("osmia cluster doctor || true"))
                .containsPattern("(?s)managers +ok.*volumes +ok.*memory +ok");
    }
}
