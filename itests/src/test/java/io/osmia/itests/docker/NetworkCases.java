package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.network.Hosts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Containers in networks of the cluster, and their named volumes. */
abstract class NetworkCases {

    /** Answers each connection to port 80 with the host name. */
    private static final String SERVER = " " + OneHost.IMAGE + " nc -ll -p 80 -e hostname";

    private static final String PAUSES = "docker ps -aq --filter label=io.osmia.container.network";

    private final OneHost host;
    private final DockerHost docker;

    NetworkCases(OneHost host) {
        this.host = host;
        docker = host.docker();
    }

    private void awaitAnswer(String container, String server, String answer) {
        await(container + " reaches " + server,
                () -> docker.attempt("docker exec " + container + " nc " + server + " 80").out().equals(answer + "\n"));
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void aContainerHasItsAddressFromTheFirstInstructionOfEachStart(int node) throws Exception {
        String name = "first" + node;
        String address = "10.6" + node + ".0.50";
        docker.sh("docker network create --subnet 10.6" + node + ".0.0/24 " + name);
        String run = " --name " + name + " --network " + name + " --ip " + address + " -e constraint:node==n" + node
                + " " + OneHost.IMAGE + " ip -o addr show eth0";
        assertThat(docker.sh("docker run" + run)).contains(address + "/24");
        assertThat(docker.sh("docker start -a " + name)).contains(address + "/24");
        assertThat(docker.failure("docker run" + run.replace("--name ", "--name other")))
                .contains("no free address " + address);
        assertThat(docker.failure("docker network rm " + name)).contains("in use by container " + name);

        assertThat(docker.sh("docker rm " + name + "; docker run --rm" + run)).contains(address + "/24");
        await("the removed container frees the network", () -> docker.attempt("docker network rm " + name).code() == 0);
        await("the pause containers are gone", () -> host.engine(node).sh(PAUSES).isEmpty());
    }

    @Test
    void containersAndServicesFindEachOtherWhileTheyShareANetwork() throws Exception {
        docker.sh("docker network create front; docker network create -d overlay --attachable back");
        docker.sh("docker service create -d --no-resolve-image --name api --hostname api-task --network back"
                + " --stop-signal KILL" + SERVER);
        docker.sh("docker run -d --name db -h db-host --network back --network-alias store -p 8088:80"
                + " -e constraint:node==n2" + SERVER);
        docker.sh("docker run -d --name web -h web-host --network front -e constraint:node==n1" + SERVER);
        docker.sh("docker run -d --name guest -e constraint:node==n1" + SERVER);
        awaitAnswer("db", "api", "api-task");
        awaitAnswer("db", "db", "db-host");
        assertThat(docker.sh("docker port db 80")).startsWith(host.cluster().hosts().address(OneHost.PODMAN) + ":8088");
        assertThat(docker.sh("docker exec guest nc $(docker port db 80 | head -1 | tr : ' ')")).isEqualTo("db-host");
        assertThat(docker.sh("docker ps --filter name=db --format '{{.Networks}} {{.Ports}}'"))
                .contains("back", ":8088->80/tcp");
        assertThat(docker.attempt("docker exec web nc store 80").err()).contains("bad address");

        docker.sh("docker network connect --alias shop back web; docker network connect back guest");
        awaitAnswer("web", "store", "db-host");
        awaitAnswer("web", "api", "api-task");
        awaitAnswer("db", "shop", "web-host");
        awaitAnswer("guest", "db", "db-host");
        assertThat(docker.sh("docker network inspect -f '{{range .Containers}}{{.Name}} {{end}}' back").split(" "))
                .contains("db", "web", "guest");
        docker.sh("docker restart -t 0 guest; docker rename db db2");
        awaitAnswer("guest", "db2", "db-host");

        docker.sh("docker network disconnect back web; docker network disconnect back guest");
        assertThat(docker.sh("docker exec web ip -o addr")).contains("eth0").doesNotContain("eth1");
        assertThat(docker.sh("docker exec guest ip -o addr; docker exec guest cat /etc/resolv.conf"))
                .doesNotContain("osm0", "127.0.0.11");
        assertThat(docker.failure("docker network disconnect back web")).contains("is not connected");
        assertThat(docker.failure("docker run --network nowhere" + SERVER)).contains("network nowhere not found");
        docker.sh("docker rm -f db2 web guest; docker service rm api");
        for (int node : List.of(OneHost.DOCKER, OneHost.PODMAN)) {
            await("the pause containers are gone", () -> host.engine(node).sh(PAUSES).isEmpty());
        }
    }

    private String networksOf(String container) throws Exception {
        return docker.sh(
                "docker inspect -f '{{range $name, $_ := .NetworkSettings.Networks}}{{$name}} {{end}}' " + container);
    }

    /** The networks have names that Podman takes for modes. */
    @ParameterizedTest
    @CsvSource({"1, private", "2, slirp4netns"})
    void aContainerIsReadBackAsItWasMade(int node, String network) throws Exception {
        String address = "10.6" + node + ".1.50";
        docker.sh("docker network create --subnet 10.6" + node + ".1.0/24 " + network
                + "; docker run -d --name read-back"
                + " -h read --stop-signal KILL --network " + network + " --network-alias other --ip " + address
                + " -p 0.0.0.0:8089:80 --add-host far:10.1.1.1 --cap-drop CHOWN -e constraint:node==n" + node + SERVER);

        assertThat(docker.sh("docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{.Aliases}}{{end}}"
                + " {{with .HostConfig}}{{.NetworkMode}} {{.ExtraHosts}} {{len .CapDrop}}{{end}}' read-back"))
                .isEqualTo(address + " [other] " + network + " [far:10.1.1.1] 1");
        assertThat(docker.sh("docker port read-back 80")).startsWith("0.0.0.0:8089");
        assertThat(docker.sh("docker ps --filter 'name=^/?(red|read)-[a-z]{4}$' --format '{{.Names}} {{.Networks}}'"))
                .isEqualTo("read-back " + network);
        assertThat(docker.sh("docker network ls --filter dangling=false --filter driver=bridge")).contains(network);

        docker.sh("docker network disconnect " + network + " read-back; docker network connect " + network
                + " read-back");
        assertThat(docker.sh("docker exec read-back cat /etc/hosts")).contains("10.6" + node + ".1.")
                .doesNotContain(address);
        Hosts hosts = host.cluster().hosts();
        await("the port is still open",
                () -> hosts.ask(hosts.client(), hosts.address(node) + ":8089").equals("read\n"));
        docker.sh("docker rm -f read-back; docker network rm " + network);
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void aContainerLeavesTheBridgeForAnInternalNetworkAndReturns(int node) throws Exception {
        String name = "inner" + node;
        docker.sh("docker network create --internal " + name + "; docker create --stop-signal KILL --name " + name
                + " -e constraint:node==n" + node + SERVER);
        docker.sh("c=" + name + "; docker network disconnect bridge $c; docker network connect $c $c; docker start $c");

        assertThat(networksOf(name)).isEqualTo(name);
        await("it has the one route of its network",
                () -> docker.sh("docker exec " + name + " ip route").matches("10\\.\\S+/24 .*"));
        assertThat(docker.failure("docker network disconnect bridge " + name))
                .contains("is not connected to the network bridge");

        docker.sh("docker network connect bridge " + name);
        assertThat(networksOf(name)).isEqualTo("bridge " + name);
        assertThat(docker.sh("docker exec " + name + " ip route")).contains("default via");
        docker.sh("docker rm -f " + name + "; docker network rm " + name);
    }

    @Test
    void unusedVolumesArePrunedOnlyByTheirLabel() throws Exception {
        host.engine(OneHost.PODMAN)
                .sh("docker volume create --label run=1 idle; docker volume create --label run=2 other");
        docker.sh("docker volume create --label run=1 unplaced; docker volume create --label run=1 held;"
                + " docker create --name holder --network none -v held:/data " + OneHost.IMAGE + " true");
        String prune = "/volumes/prune?filters=" + URLEncoder.encode("{\"label\":[\"run=1\"]}", StandardCharsets.UTF_8);

        assertThat(docker.failure("docker volume prune -f")).contains("--filter label=KEY");
        assertThat(docker.call("POST", "/v1.42" + prune, "").body()).contains("\"VolumesDeleted\":[]");
        assertThat(docker.call("POST", "/v1.41" + prune, "").body()).contains("idle", "unplaced");
        assertThat(docker.sh("docker rm holder; docker volume rm held other")).isEqualTo("holder\nheld\nother");
        assertThat(docker.sh("docker volume ls -q --filter label=run")).isEmpty();
    }

    @Test
    void containersLandOnTheNodeOfTheirVolume() throws Exception {
        String run = "docker run --rm --network none -v notes:/data ";
        String inspect = "docker volume inspect -f '{{.Labels.owner}} {{.Status.Node}}' notes";
        assertThat(docker.failure("docker volume create -d absent notes")).contains("plugin \"absent\" not found");
        docker.sh("docker volume create --label owner=anna notes");
        assertThat(docker.sh(inspect)).isEqualTo("anna");
        docker.sh(run + "-e constraint:node==n2 " + OneHost.IMAGE + " sh -c 'echo kept > /data/note'");
        assertThat(docker.sh(inspect)).isEqualTo("anna n2");
        assertThat(docker.sh(run + "-e constraint:node==~n1 " + OneHost.IMAGE + " cat /data/note")).isEqualTo("kept");
        await("it is listed", () -> docker.sh("docker volume ls -q --filter label=owner").equals("notes"));
        assertThat(host.engine(OneHost.DOCKER).sh("docker volume ls -q")).doesNotContain("notes");

        host.engine(OneHost.DOCKER).sh("docker volume create elsewhere");
        assertThat(docker.failure(run + "-v elsewhere:/more " + OneHost.IMAGE + " true"))
                .contains("notes is on n2", "elsewhere is on n1");
        assertThat(docker.sh("docker volume rm notes elsewhere >/dev/null; docker volume ls -q"))
                .doesNotContain("notes");
    }
}
