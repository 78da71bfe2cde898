package io.osmia.control.calls;

import static io.osmia.control.internal.TestCluster.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import com.google.protobuf.ByteString;
import io.osmia.control.internal.TestCluster;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ControlGrpc.ControlBlockingStub;
import io.osmia.wire.swarmkit.CreateExtensionRequest;
import io.osmia.wire.swarmkit.CreateResourceRequest;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.GetConfigRequest;
import io.osmia.wire.swarmkit.GetExtensionRequest;
import io.osmia.wire.swarmkit.GetResourceRequest;
import io.osmia.wire.swarmkit.GetSecretRequest;
import io.osmia.wire.swarmkit.GetVolumeRequest;
import io.osmia.wire.swarmkit.ListConfigsRequest;
import io.osmia.wire.swarmkit.ListResourcesRequest;
import io.osmia.wire.swarmkit.ListSecretsRequest;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.RemoveConfigRequest;
import io.osmia.wire.swarmkit.RemoveExtensionRequest;
import io.osmia.wire.swarmkit.RemoveResourceRequest;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.UpdateConfigRequest;
import io.osmia.wire.swarmkit.UpdateResourceRequest;
import io.osmia.wire.swarmkit.UpdateSecretRequest;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Refusals and lists for the kinds of objects that few clients use. */
class LaterKindsTest {

    private final TestCluster cluster = new TestCluster();

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource
    void callsAreRefused(String refusal, Consumer<ControlBlockingStub> call) {
        assertThat(refusalOf(() -> call.accept(cluster.api))).isEqualTo(refusal);
    }

    static Stream<Arguments> callsAreRefused() {
        return Stream.of(creations(), lookups(), removals()).flatMap(calls -> calls);
    }

    private static Stream<Arguments> creations() {
        Annotations name = Annotations.newBuilder().setName("x").build();
        CreateVolumeRequest.Builder volume = CreateVolumeRequest.newBuilder();
        volume.getSpecBuilder().setAnnotations(name);
        return Stream.of(
                refused("INVALID_ARGUMENT: driver must be specified", c -> c.createVolume(volume.build())),
                refused("INVALID_ARGUMENT: Kind k is not registered",
                        c -> c.createResource(CreateResourceRequest.newBuilder()
                                .setAnnotations(name)
                                .setKind("k")
                                .build())),
                refused("INVALID_ARGUMENT: spec must not be nil",
                        c -> c.createVolume(CreateVolumeRequest.getDefaultInstance())),
                refused("INVALID_ARGUMENT: extension name must be provided",
                        c -> c.createExtension(CreateExtensionRequest.getDefaultInstance())),
                refused("INVALID_ARGUMENT: Resource must have a name",
                        c -> c.createResource(CreateResourceRequest.getDefaultInstance())),
                refused("INVALID_ARGUMENT: Resource must belong to an Extension",
                        c -> c.createResource(CreateResourceRequest.newBuilder().setAnnotations(name).build())));
    }

    private static Stream<Arguments> lookups() {
        return Stream.of(
                refused("INVALID_ARGUMENT: secret ID must be provided",
                        c -> c.getSecret(GetSecretRequest.getDefaultInstance())),
                refused("NOT_FOUND: secret x not found",
                        c -> c.getSecret(GetSecretRequest.newBuilder().setSecretId("x").build())),
                refused("INVALID_ARGUMENT: config ID must be provided",
                        c -> c.getConfig(GetConfigRequest.getDefaultInstance())),
                refused("NOT_FOUND: config x not found",
                        c -> c.getConfig(GetConfigRequest.newBuilder().setConfigId("x").build())),
                refused("INVALID_ARGUMENT: extension ID must be provided",
                        c -> c.getExtension(GetExtensionRequest.getDefaultInstance())),
                refused("NOT_FOUND: extension x not found",
                        c -> c.getExtension(GetExtensionRequest.newBuilder().setExtensionId("x").build())),
                refused("INVALID_ARGUMENT: resource ID must be present",
                        c -> c.getResource(GetResourceRequest.getDefaultInstance())),
                refused("NOT_FOUND: resource x not found",
                        c -> c.getResource(GetResourceRequest.newBuilder().setResourceId("x").build())),
                refused("INVALID_ARGUMENT: invalid argument", c -> c.getVolume(GetVolumeRequest.getDefaultInstance())),
                refused("NOT_FOUND: volume x not found",
                        c -> c.getVolume(GetVolumeRequest.newBuilder().setVolumeId("x").build())));
    }

    private static Stream<Arguments> removals() {
        return Stream.of(
                refused("NOT_FOUND: could not find secret x",
                        c -> c.removeSecret(RemoveSecretRequest.newBuilder().setSecretId("x").build())),
                refused("INVALID_ARGUMENT: secret ID must be provided",
                        c -> c.removeSecret(RemoveSecretRequest.getDefaultInstance())),
                refused("NOT_FOUND: could not find config x",
                        c -> c.removeConfig(RemoveConfigRequest.newBuilder().setConfigId("x").build())),
                refused("NOT_FOUND: could not find extension x",
                        c -> c.removeExtension(RemoveExtensionRequest.newBuilder().setExtensionId("x").build())),
                refused("NOT_FOUND: resource x not found",
                        c -> c.removeResource(RemoveResourceRequest.newBuilder().setResourceId("x").build())),
                refused("NOT_FOUND: volume x not found",
                        c -> c.removeVolume(RemoveVolumeRequest.newBuilder().setVolumeId("x").build())),
                refused("INVALID_ARGUMENT: invalid argument",
                        c -> c.updateSecret(UpdateSecretRequest.newBuilder().setSecretId("x").build())),
                refused("INVALID_ARGUMENT: invalid argument",
                        c -> c.updateConfig(UpdateConfigRequest.newBuilder().setConfigId("x").build())),
                refused("INVALID_ARGUMENT: must include ID and version",
                        c -> c.updateResource(UpdateResourceRequest.newBuilder().setResourceId("x").build())),
                refused("INVALID_ARGUMENT: VolumeID must not be empty",
                        c -> c.updateVolume(UpdateVolumeRequest.getDefaultInstance())),
                refused("INVALID_ARGUMENT: Spec must not be empty",
                        c -> c.updateVolume(UpdateVolumeRequest.newBuilder().setVolumeId("x").build())));
    }

    private static Arguments refused(String refusal, Consumer<ControlBlockingStub> call) {
        return arguments(refusal, call);
    }

    @Test
    @DisplayName("rule 1.7.3")
    void secretsAndConfigsAreListedByAlternatives() {
        cluster.put(Table.SECRETS, secret("s1", "alpha").build());
        cluster.put(Table.SECRETS, secret("s2", "beta").build());
        cluster.put(Table.SECRETS, secret("s3", "hidden").setInternal(true).build());
        assertThat(secrets(ListSecretsRequest.Filters.newBuilder())).containsExactly("s1", "s2");
        assertThat(secrets(ListSecretsRequest.Filters.newBuilder().addNames("ALPHA").addIdPrefixes("s2")))
                .containsExactly("s1", "s2");
        assertThat(secrets(ListSecretsRequest.Filters.newBuilder().addNamePrefixes("b").putLabels("l", "beta")))
                .containsExactly("s2");
        assertThat(secrets(ListSecretsRequest.Filters.newBuilder().addNamePrefixes("b").putLabels("l", "alpha")))
                .isEmpty();
        Secret shown = cluster.api
                .getSecret(GetSecretRequest.newBuilder().setSecretId("s1").build())
                .getSecret();
        assertThat(shown.getSpec().getData()).isEqualTo(ByteString.EMPTY);

        Config.Builder config = Config.newBuilder().setId("c1");
        config.getSpecBuilder().setData(ByteString.copyFromUtf8("kept")).getAnnotationsBuilder().setName("alpha");
        cluster.put(Table.CONFIGS, config.build());
        ListConfigsRequest.Filters.Builder filters =
                ListConfigsRequest.Filters.newBuilder().addNames("alpha");
        assertThat(cluster.api
                .listConfigs(ListConfigsRequest.newBuilder()
                        .setFilters(filters)
                        .build())
                .getConfigs(0)
                .getSpec()
                .getData()
                .toStringUtf8())
                .isEqualTo("kept");
    }

    private void register(String kind) {
        Extension.Builder extension = Extension.newBuilder().setId("e1");
        extension.getAnnotationsBuilder().setName(kind);
        cluster.put(Table.EXTENSIONS, extension.build());
    }

    @Test
    void resourcesAreListedByKind() {
        register("kind1");
        Resource.Builder resource = Resource.newBuilder().setId("r1").setKind("kind1");
        resource.getAnnotationsBuilder().setName("one");
        cluster.put(Table.RESOURCES, resource.build());
        assertThat(resources(ListResourcesRequest.Filters.newBuilder().setKind("kind1"))).containsExactly("r1");
        assertThat(resources(ListResourcesRequest.Filters.newBuilder())).containsExactly("r1");
        assertThat(resources(ListResourcesRequest.Filters.newBuilder().setKind("kind2"))).isEmpty();
    }

    @Test
    @DisplayName("rule 1.7.3")
    void namesAreAlternativesAndLabelsConditions() {
        register("k");
        put(1, "alpha", Map.of("l", "1"));
        put(2, "beta", Map.of("l", "1", "m", "2"));
        put(3, "gamma", Map.of());
        assertConfigsAndResources(List.of("ALPHA"), "", "2", Map.of(), 1, 2);
        assertConfigsAndResources(List.of(), "b", "", Map.of(), 2);
        assertConfigsAndResources(List.of(), "", "", Map.of("l", "1", "m", ""), 2);
        assertConfigsAndResources(List.of(), "", "", Map.of("l", "2", "m", ""));
    }

    /** Stores a config and a resource with the same name and labels, and ids that begin with the number. */
    private void put(int number, String name, Map<String, String> labels) {
        Annotations annotations = Annotations.newBuilder().setName(name).putAllLabels(labels).build();
        Config.Builder config = Config.newBuilder().setId(number + "c");
        config.getSpecBuilder().setAnnotations(annotations);
        cluster.put(Table.CONFIGS, config.build());
        cluster.put(
                Table.RESOURCES,
                Resource.newBuilder().setId(number + "r").setKind("k").setAnnotations(annotations).build());
    }

    private void assertConfigsAndResources(
            List<String> names, String namePrefix, String idPrefix, Map<String, String> labels, int... numbers) {
        List<String> namePrefixes = namePrefix.isEmpty() ? List.of() : List.of(namePrefix);
        List<String> idPrefixes = idPrefix.isEmpty() ? List.of() : List.of(idPrefix);
        List<Config> configs = cluster.api
                .listConfigs(ListConfigsRequest.newBuilder()
                        .setFilters(ListConfigsRequest.Filters.newBuilder()
                                .addAllNames(names)
                                .addAllNamePrefixes(namePrefixes)
                                .addAllIdPrefixes(idPrefixes)
                                .putAllLabels(labels))
                        .build())
                .getConfigsList();
        assertThat(configs).extracting(Config::getId)
                .containsExactlyElementsOf(IntStream.of(numbers).mapToObj(number -> number + "c").toList());
        assertThat(resources(ListResourcesRequest.Filters.newBuilder()
                .addAllNames(names)
                .addAllNamePrefixes(namePrefixes)
                .addAllIdPrefixes(idPrefixes)
                .putAllLabels(labels)
                .setKind("k")))
                .containsExactlyElementsOf(IntStream.of(numbers).mapToObj(number -> number + "r").toList());
    }

    @Test
    void volumesAreListed() {
        put("v1", "vol", "g", "d", Map.of("a", "b"));
        put("v2", "other", "g", "e", Map.of());
        put("v3", "vol2", "h", "d", Map.of());
        assertThat(volumes(it -> it.addNames("vol"))).containsExactly("v1");
        assertThat(volumes(it -> it.addNamePrefixes("vol"))).containsExactly("v1", "v3");
        assertThat(volumes(it -> it.addIdPrefixes("v2"))).containsExactly("v2");
        assertThat(volumes(it -> it.putLabels("a", ""))).containsExactly("v1");
        assertThat(volumes(it -> it.addGroups("g"))).containsExactly("v1", "v2");
        assertThat(volumes(it -> it.addDrivers("d"))).containsExactly("v1", "v3");
        assertThat(volumes(it -> it.addGroups("g").addNamePrefixes("vol"))).containsExactly("v1");
        assertThat(volumes(it -> it.addGroups("h").addDrivers("e"))).isEmpty();
    }

    private void put(String id, String name, String group, String driver, Map<String, String> labels) {
        Volume.Builder volume = Volume.newBuilder().setId(id);
        volume.getSpecBuilder().setGroup(group).getAnnotationsBuilder().setName(name).putAllLabels(labels);
        volume.getSpecBuilder().getDriverBuilder().setName(driver);
        cluster.put(Table.VOLUMES, volume.build());
    }

    private static Secret.Builder secret(String id, String name) {
        Secret.Builder secret = Secret.newBuilder().setId(id);
        secret.getSpecBuilder()
                .setData(ByteString.copyFromUtf8("secret"))
                .getAnnotationsBuilder()
                .setName(name)
                .putLabels("l", name);
        return secret;
    }

    private List<String> secrets(ListSecretsRequest.Filters.Builder filters) {
        List<Secret> secrets = cluster.api
                .listSecrets(ListSecretsRequest.newBuilder().setFilters(filters).build())
                .getSecretsList();
        assertThat(secrets).allSatisfy(secret -> assertThat(secret.getSpec().getData())
                .isEqualTo(ByteString.EMPTY));
        return secrets.stream().map(Secret::getId).toList();
    }

    private List<String> resources(ListResourcesRequest.Filters.Builder filters) {
        return cluster.api
                .listResources(ListResourcesRequest.newBuilder().setFilters(filters).build())
                .getResourcesList()
                .stream()
                .map(Resource::getId)
                .toList();
    }

    private List<String> volumes(UnaryOperator<ListVolumesRequest.Filters.Builder> filters) {
        return cluster.api
                .listVolumes(ListVolumesRequest.newBuilder()
                        .setFilters(filters.apply(ListVolumesRequest.Filters.newBuilder()))
                        .build())
                .getVolumesList()
                .stream()
                .map(Volume::getId)
                .toList();
    }
}
