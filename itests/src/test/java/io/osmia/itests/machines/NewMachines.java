package io.osmia.itests.machines;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Prepared;

/** Machines as a provider delivers them join the cluster. */
final class NewMachines {

    private static final String SLOW_TASK = "docker ps -q -f name=slow_stop";

    private NewMachines() {}

    static void addWithDocker(GuideCluster cluster) throws Exception {
        Machine bare = boot(cluster, 4, Engine.DOCKER);
        bare.sh("ufw allow 22/tcp; ufw --force enable");
        String refusal = add(cluster, "! osmia node add root@n4");
        assertThat(refusal).contains("docker.io", "wireguard-tools", "blocks the other nodes", "51820");
        assertThat(cluster.laptop.sh("osmia node ls")).doesNotContain(" n4 ");
        assertThat(bare.sh("dpkg-query --show")).contains("osmia", "restic").doesNotContain("linux-image");

        bare.sh(Guide.firewallRules() + "\n" + GuideCluster.IMAGES);
        assertThat(add(cluster, "osmia node add root@n4")).contains("n4: ready as a worker");
        Site.await("a task on n4", () -> assertThat(bare.sh(SLOW_TASK)).isNotEmpty());

        String container = bare.sh(SLOW_TASK);
        assertThat(bare.sh("systemctl restart docker; " + SLOW_TASK)).as("with live-restore").isEqualTo(container)
                .isNotEmpty();
        rebootForKernel(cluster, bare);
    }

    private static void rebootForKernel(GuideCluster cluster, Machine bare) throws Exception {
        String doctor = "osmia cluster doctor || true";
        assertThat(cluster.laptop.sh(doctor)).doesNotContain("waiting for a reboot");
        bare.sh("touch /boot/vmlinuz-99.1.0+deb13-amd64");
        assertThat(cluster.laptop.sh(doctor)).contains("waiting for a reboot: n4");

        bare.sh("systemctl reboot");
        bare.awaitOff();
        bare.boot();
        bare.sh("test -e /mnt/stopped; osmia node join");
        assertThat(cluster.laptop.sh(doctor)).doesNotContain("waiting for a reboot");
    }

    static void addWithPodman(GuideCluster cluster) throws Exception {
        Machine bare = boot(cluster, 5, Engine.PODMAN);
        assertThat(add(cluster, "osmia node add --engine podman root@n5")).contains("n5: ready as a worker")
                .doesNotContain("docker.io");
        bare.sh(GuideCluster.IMAGES);
        Site.await("a task on n5", () -> assertThat(bare.sh(SLOW_TASK)).isNotEmpty());
    }

    private static String add(GuideCluster cluster, String command) throws Exception {
        String output = cluster.laptop.sh("exec 2>&1; " + command);
        Site.progress(output);
        return output.replaceAll("\\s+", " ");
    }

    private static Machine boot(GuideCluster cluster, int number, Engine engine) throws Exception {
        Machine bare = new Machine(cluster.site, "n" + number, number, engine, Prepared.bareDebian13());
        bare.boot();
        cluster.afterEvent(() -> {
            bare.switchOff();
            cluster.laptop.sh("osmia node rm --force " + bare
                    + "; osmia context set prod ssh://root@n1 ssh://admin@n2 ssh://root@n3");
        });
        cluster.administrator.getLogin(bare);
        return bare;
    }
}
