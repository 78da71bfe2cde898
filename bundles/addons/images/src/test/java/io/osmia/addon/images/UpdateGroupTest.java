package io.osmia.addon.images;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpdateGroupTest {

    private final List<Service> services = new ArrayList<>();

    @Test
    void servicesMoveWithTheirJobsAndWithTheOthersOfTheSameTag() {
        add("web", "app:1", "seed-job,db");
        add("seed-job", "tools:1", "migrate-job");
        add("migrate-job", "app:1", "db");
        add("worker", "app:1", "web");
        add("proxy", "nginx:1", "web");
        add("db", "postgres:1", "");

        assertThat(groups().stream().map(group -> group.members().stream().map(UpdateGroup.Member::name).toList())
                .distinct())
                .containsExactly(List.of("db"), List.of("migrate-job", "seed-job", "web", "worker"), List.of("proxy"));
    }

    @Test
    void aTurnEndsWithTheObservationButACommitKeepsTheWholeStack() {
        add("web", "app:1", "");
        UpdateGroup web = groups().getFirst();
        Deployment.Builder other = Deployment.newBuilder().setAuthor(ImageUpdate.AUTHOR).setUnattended(true);

        assertThat(Turns.waitsFor(web, other.build(), Instant.EPOCH)).isTrue();
        assertThat(Turns.waitsFor(web, other.build(), Instant.EPOCH.plus(Turns.TURN))).isFalse();
        assertThat(Turns.waitsFor(web, other.setState(Deployment.State.OBSERVING).build(), Instant.EPOCH)).isFalse();
        assertThat(Turns.waitsFor(web, other.setAuthor("plugin:git@1").build(), Instant.MAX)).isTrue();
        assertThat(Turns.waitsFor(web, Deployment.getDefaultInstance(), Instant.EPOCH)).isTrue();
        assertThat(Turns.waitsFor(web, Deployment.getDefaultInstance(), Instant.MAX)).as("an abandoned command")
                .isFalse();
    }

    @Test
    void aMixedClusterWaitsOnlyForThePlatformsThatTheRunningImageHas() {
        NodePlatforms nodes = new NodePlatforms(List.of("linux/amd64", "linux/arm64"));
        Map<String, String> next = Map.of("linux/amd64", "c");

        assertThat(nodes.lost(Map.of("linux/amd64", "a", "linux/arm64", "b"), next)).containsExactly("linux/arm64");
        assertThat(nodes.lost(Map.of("linux/amd64", "a", "linux/s390x", "b"), next)).isEmpty();
    }

    private void add(String name, String tag, String dependencies) {
        Service.Builder service = Service.newBuilder().setId(name);
        service.getSpecBuilder().getAnnotationsBuilder().setName(name).putLabels("osmia.depends-on", dependencies)
                .putLabels("com.docker.stack.namespace", "shop");
        service.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage(tag + "@old");
        if (name.endsWith("-job")) {
            service.getSpecBuilder().getReplicatedJobBuilder();
        }
        services.add(service.build());
    }

    /** After all tags have moved. */
    private List<UpdateGroup> groups() {
        Map<String, TagState> states = new HashMap<>();
        for (Service service : services) {
            String key = PinnedImage.of(service.getSpec()).orElseThrow().tag().key();
            states.put(key, new TagState(key, "new", Map.of("old", 0L), 0, "", 0, Map.of(), NewerVersions.NONE));
        }
        return UpdateGroup.all(new Survey(services, Map.of(Policy.LABEL, "deploy"), new NodePlatforms(List.of()),
                new DependencyGraph(services), InstantSource.system()), new TagChecks.Known(states));
    }
}
