package io.osmia.docker.api;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.Message;
import io.osmia.docker.api.json.DockerJson;
import io.osmia.docker.api.json.ListWriter;
import io.osmia.docker.api.json.SpecMerge;
import io.osmia.http.HttpException;
import io.osmia.wire.NonNullable;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.ClusterSpec;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** What a client reads must convert back to the same spec; otherwise each of its updates would replace the tasks. */
class RoundTripPropertyTest {

    /** Every field of a spec that the JSON has no place for. A field that the protocol gains must get one, or go here. */
    private static final Set<String> NOT_IN_JSON = Set.of(
            "Annotations.indices", "TaskSpec.attachment", "TaskSpec.generic", "TaskSpec.resource_references",
            "ContainerSpec.pull_options", "ResourceRequirements.swap_bytes", "ResourceRequirements.memory_swappiness",
            "NetworkAttachmentConfig.addresses", "Mount.consistency", "TmpfsOptions.options", "IPAMConfig.family",
            "NodeSpec.membership", "ClusterSpec.acceptance_policy");
    private static final List<Message> SPECS = List.of(
            ServiceSpec.getDefaultInstance(), NodeSpec.getDefaultInstance(), ClusterSpec.getDefaultInstance(),
            NetworkSpec.getDefaultInstance(), SecretSpec.getDefaultInstance(), ConfigSpec.getDefaultInstance(),
            VolumeSpec.getDefaultInstance());
    private static final int ALL_VERSIONS = 99;

    @Property(tries = 300)
    void allOtherFieldsConvertBackToTheSameValues(@ForAll Random random) {
        for (Message prototype : SPECS) {
            Message spec = visible(random, prototype);
            Message back = DockerJson.read(DockerJson.echo(spec, ALL_VERSIONS), prototype);
            assertThat(NonNullable.fill(back)).isEqualTo(NonNullable.fill(spec));
        }
    }

    @Property(tries = 300)
    void anUpdateMakesEveryChangeThatTheClientAsksFor(@ForAll Random random) {
        for (Message prototype : SPECS) {
            Message wanted = visible(random, prototype);
            Message merged = SpecMerge.of(NonNullable.fill(visible(random, prototype)),
                    DockerJson.echo(wanted, ALL_VERSIONS), ALL_VERSIONS);
            assertThat(NonNullable.fill(merged)).isEqualTo(NonNullable.fill(wanted));
        }
    }

    @Property(tries = 300)
    void anUpdateOfAServiceChangesNothingElse(@ForAll Random random) throws HttpException {
        ServiceSpec.Builder stored = new RandomSpecs(random, Set.of("TaskSpec.attachment", "ServiceSpec.networks"))
                .of(ServiceSpec.getDefaultInstance()).toBuilder();
        stored.getReplicatedBuilder();
        stored.getAnnotationsBuilder();
        if (!stored.getTaskBuilder().hasGeneric()) {
            stored.getTaskBuilder().getContainerBuilder();
        }
        int version = random.nextInt(DockerApi.OLDEST, DockerApi.NEWEST + 1);
        JsonObject json = DockerJson.echo(DockerView.of(stored.build()), version);
        ServiceSpec.Builder expected = stored.clone();

        json.getAsJsonObject("Mode").getAsJsonObject("Replicated").addProperty("Replicas", 7);
        expected.getReplicatedBuilder().setReplicas(7);
        if (stored.getTask().hasContainer()) {
            json.getAsJsonObject("TaskTemplate").getAsJsonObject("ContainerSpec").addProperty("Image", "next");
            expected.getTaskBuilder().getContainerBuilder().setImage("next");
        }

        assertThat(ServiceJson.merge(stored.build(), ServiceJson.read(json), version)).isEqualTo(expected.build());
    }

    /** Also finds a mistake in a line of the table that only responses use. */
    @Property(tries = 50)
    void everyObjectIsWrittenAsValidJson(@ForAll Random random) {
        for (Message prototype : List.of(Service.getDefaultInstance(), Task.getDefaultInstance(),
                Node.getDefaultInstance(), Network.getDefaultInstance(), Cluster.getDefaultInstance(),
                Secret.getDefaultInstance(), Config.getDefaultInstance(), Volume.getDefaultInstance())) {
            assertThat(DockerJson.echo(new RandomSpecs(random, Set.of()).of(prototype), ALL_VERSIONS).keySet())
                    .isNotEmpty();
        }
    }

    @Property(tries = 50)
    void aListHasTheSameJsonAsItsSingleTasks(@ForAll Random random) throws IOException {
        Task first = new RandomSpecs(random, Set.of()).of(Task.getDefaultInstance());
        Task other = new RandomSpecs(random, Set.of()).of(Task.getDefaultInstance());
        StringBuilder text = new StringBuilder();
        JsonWriter out = new ListWriter(text).beginArray();
        JsonArray expected = new JsonArray();
        for (Task task : List.of(first, other, other.toBuilder().setSpec(first.getSpec()).build())) {
            DockerJson.write(out, task);
            expected.add(DockerJson.echo(task, ALL_VERSIONS));
        }
        out.endArray();
        assertThat(text.toString()).isEqualTo(expected.toString());
    }

    private static Message visible(Random random, Message prototype) {
        Message spec = new RandomSpecs(random, NOT_IN_JSON).of(prototype);
        if (!(spec instanceof ServiceSpec service)) {
            return spec;
        }
        // Limits have no generic resources in JSON, but the limit of processes, which is the container's in the protocol.
        ServiceSpec.Builder adapted = service.toBuilder();
        if (service.getTask().getResources().hasLimits() || service.getTask().getContainer().getPidsLimit() != 0) {
            adapted.getTaskBuilder().getResourcesBuilder().getLimitsBuilder().clearGeneric();
        }
        return adapted.build();
    }
}
