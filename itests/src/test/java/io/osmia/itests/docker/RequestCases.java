package io.osmia.itests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.peers.Dockerd;
import io.osmia.itests.peers.Namespace;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain HTTP requests: beside dockerd, with bad input, and as streams. */
abstract class RequestCases {

    private static final String SERVICE = "{\"Name\":\"watched\",\"Mode\":{\"Replicated\":{\"Replicas\":0}},"
            + "\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"" + PrivateDocker.IMAGE + "\"}}}";

    private final DockerHost osmia;

    RequestCases(HostCluster cluster) {
        this.osmia = DockerHost.of(cluster.on(1));
    }

    @Test
    void answersAgreeWithThoseOfDockerdApartFromTheListedDifferences(@TempDir Path dir) throws Exception {
        try (Namespace network = Namespace.open(); Dockerd dockerd = Dockerd.start(dir, network.apart())) {
            dockerd.importBusybox(PrivateDocker.IMAGE);
            // Otherwise dockerd answers each new container with a warning.
            Distribution.run(Map.of(), network.command("sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward"));
            assertThat(new Comparison(new DockerHost(dir.resolve("docker.sock")), osmia)
                    .surprises(Path.of("src/test/resources/docker-api.txt"))).isEmpty();
        }
    }

    @Test
    void badBodiesAreRefusedWithTheirCause() throws Exception {
        assertRefused("[".repeat(1_000_000).getBytes(StandardCharsets.UTF_8), "more than 32 levels");
        assertRefused(SERVICE.replace("watched", "Bär").getBytes(StandardCharsets.ISO_8859_1), "not in UTF-8");
        assertRefused(SERVICE.getBytes(StandardCharsets.UTF_16), "not in UTF-8");
        assertRefused(SERVICE.substring(0, 40).getBytes(StandardCharsets.UTF_8), "syntax error at line 1");
        assertRefused("[]".getBytes(StandardCharsets.UTF_8), "must be an object");
        assertThat(osmia.call("GET", "/events?until=yesterday", "").body()).contains("use Unix time or RFC 3339");
    }

    @Test
    void theDockerCommandShowsAMistypedLabel() throws Exception {
        assertThat(
                osmia.sh("docker service create -d --no-resolve-image --name typo --replicas 0 -l osmia.update.canry=1 "
                        + PrivateDocker.IMAGE + " 2>&1"))
                .contains("did you mean 'osmia.update.canary'?");
        assertThat(osmia.sh("docker service update -d --label-add osmia.team=a typo 2>&1; docker service rm typo"))
                .contains("unknown label osmia.team");
    }

    private void assertRefused(byte[] body, String cause) throws IOException {
        DockerHost.Answer answer = osmia.call("POST", "/services/create", body);
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.json().getAsJsonObject().get("message").getAsString()).contains(cause);
    }

    @Test
    void aVolumeOfTheClusterIsCreatedDrainedAndRemoved() throws Exception {
        JsonObject volume = osmia.call("POST", "/volumes/create", """
                {"Name": "disk", "Driver": "absent", "DriverOpts": {"speed": "high"}, "ClusterVolumeSpec":
                 {"Group": "g", "AccessMode": {"Scope": "multi", "Sharing": "onewriter", "MountVolume": {}}}}
                """).json().getAsJsonObject();
        assertThat(osmia.call("PUT", "/volumes/disk?version="
                + volume.getAsJsonObject("ClusterVolume").getAsJsonObject("Version").get("Index"),
                "{\"Spec\": {\"availability\": \"drain\"}}")).isEqualTo(new DockerHost.Answer(200, ""));
        assertThat(osmia.call("GET", "/volumes/disk", "").body()).contains("\"Options\":{\"speed\":\"high\"}",
                "\"Group\":\"g\"", "\"Sharing\":\"onewriter\"", "\"Availability\":\"drain\"");
        assertThat(osmia.sh("docker volume ls --format '{{.Name}} {{.Driver}} {{.Scope}}'"))
                .isEqualTo("disk absent global");
        assertThat(osmia.sh("docker volume rm --force disk; docker volume ls --quiet")).isEqualTo("disk");
        assertThat(osmia.sh("docker volume create local; docker volume rm local")).isEqualTo("local\nlocal");
    }

    @Test
    void earlierEventsAreReplayedBetweenTwoTimes() throws Exception {
        assertThat(osmia.sh("""
                create() { echo x | docker config create $1 - >/dev/null; }
                create early; since=$(date +%s.%N)
                create between; docker config rm early >/dev/null; create late; until=$(date +%s.%N)
                docker config rm between late >/dev/null
                docker events --since $since --until $until -f type=config --format '{{.Action}} {{.Actor.Attributes.name}}'
                """).lines()).containsExactly("create between", "remove early", "create late");
    }

    @Test
    void eventsArriveWhileTheStreamIsOpen() throws Exception {
        String filters = URLEncoder.encode("{\"service\":[\"watched\"]}", StandardCharsets.UTF_8);
        try (BufferedReader events = new BufferedReader(new InputStreamReader(
                osmia.open("GET", "/events?filters=" + filters, new byte[0]), StandardCharsets.UTF_8))) {
            assertThat(events.lines().takeWhile(header -> !header.isEmpty()).toList().getFirst()).contains("200");

            osmia.call("POST", "/services/create", "\uFEFF" + SERVICE);
            assertThat(events.readLine()).startsWith("{\"Type\":\"service\",\"Action\":\"create\"");
            osmia.sh("docker service update --detach --image localhost/next watched; docker service rm watched");
            assertThat(events.lines().takeWhile(event -> !event.contains("\"Action\":\"remove\"")))
                    .anyMatch(event -> event.contains("\"image.new\":\"localhost/next:latest\""));
        }
        assertThat(osmia.call("GET", "/events?until=1", "")).isEqualTo(new DockerHost.Answer(200, ""));
    }
}
