package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonParser;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodePath;
import io.osmia.client.trial.PayloadKind;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.mounts.ClusterFacts;
import io.osmia.stack.internal.project.NodeFacts;
import io.osmia.stack.internal.project.ProjectDeployment;
import io.osmia.stack.internal.project.ProjectRecord;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.model.BuiltImage;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.DeployOptions.Resolve;
import io.osmia.stack.model.LocalPlatforms;
import io.osmia.stack.model.RunningService;
import io.osmia.stack.model.StackChange;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.osmia.ImageSettings;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.osmia.TrialRequest;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deployments to two nodes with scripted engines and a scripted registry. The project's folder is on n1. */
class ProjectDeploymentTest {

    private static final String ANONYMOUS = "a".repeat(64);
    private static final Namespace STACK = new Namespace("s");
    private static final List<Node> NODES =
            List.of(Node.newBuilder().setId("n2").build(), Node.newBuilder().setId("n1").build());

    private final Map<String, Service> services = new HashMap<>();
    private final List<Task> tasks = new ArrayList<>();
    /** The answers of n1 by path. */
    private final Map<String, String> engine = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<LocalData> copies = new ArrayList<>();
    private ProjectRecord record = new ProjectRecord(STACK, Secret.getDefaultInstance());
    private DeployOptions options = new DeployOptions(false, Resolve.DEFAULT, _ -> Optional.empty());
    /** The version of the tag in the registry; 0 during an outage. */
    private int published = 17;

    @TempDir
    private Path dir;
    private StackFolder folder;

    @BeforeEach
    void project() {
        enter("production");
    }

    private void enter(String name) {
        folder = new StackFolder(dir.resolve(name));
        folder.compose = true;
    }

    private static String digest(int version) {
        return "sha256:" + Integer.toString(version).repeat(32);
    }

    private static String inspection(int version) {
        return """
            {"Id": "id%d", "Created": "20%1$d-01-01T00:00:00Z", "Os": "linux", "Architecture": "arm64",
             "RepoDigests": ["nginx@%s"], "Config": {"Volumes": {"/data/": {}}, "Env": ["V=%1$d"]}}"""
                .formatted(version, digest(version));
    }

    private void pull(int version) {
        for (String name : List.of("nginx:latest", "id" + version, "docker.io/library/nginx@" + digest(version))) {
            engine.put("/images/" + name + "/json", inspection(version));
        }
    }

    private List<EngineReply> ask(String path) {
        return List.of(new EngineReply(NODES.get(0), 404, "{}"),
                new EngineReply(NODES.get(1), engine.containsKey(path) ? 200 : 404, engine.getOrDefault(path, "{}")));
    }

    private ResolveImageResponse resolve(ResolveImageRequest request) {
        if (published == 0) {
            return ResolveImageResponse.newBuilder().setProblem("no answer").build();
        }
        return ResolveImageResponse.newBuilder()
                .setDigest((request.getImage() + "@" + digest(published)).split("@", -1)[1])
                .setSettings(ImageSettings.newBuilder().addVolumes("/data")).build();
    }

    private ServiceSpec deploy(String lines) {
        return deployFile(StackFolder.service(lines));
    }

    private ServiceSpec deployFile(String file) {
        Stack stack = folder.read(folder.write("a.yml", file));
        ProjectDeployment deployment = stack.deployment(options,
                new ClusterFacts(services, Map.of(), Map.of("n1", "n1", "n2", "n2"),
                        path -> new NodePath(Map.of(NODES.get(1), PathState.of(Path.of(path))), List.of()),
                        () -> copies, true),
                new NodeFacts(NODES, tasks, this::ask, this::resolve), record, new Findings(warnings::add));
        List<ServiceSpec.Builder> specs =
                stack.placed(deployment).services().stream().map(service -> service.spec().toBuilder()).toList();
        deployment.complete(specs, this::spec);
        store(deployment.recorded(List.of(new StackChange("any", "", TrialRequest.newBuilder()))));
        specs.forEach(
                spec -> services.put(spec.getAnnotations().getName(), Service.newBuilder().setSpec(spec).build()));
        return spec("s_web");
    }

    private ServiceSpec spec(String name) {
        return services.getOrDefault(name, Service.getDefaultInstance()).getSpec();
    }

    private void store(List<StackChange> changes) {
        for (StackChange change : changes) {
            ConfigSpec spec = change.request().hasCreateConfig() ? change.request().getCreateConfig().getSpec()
                    : change.request().getUpdateConfig().getSpec();
            record = new ProjectRecord(STACK, Secret.newBuilder().setSpec(PayloadKind.asSecretSpec(spec)).build());
        }
    }

    private void remove() {
        store(record.beforeRemoving(List.of(spec("s_web"))));
        services.clear();
    }

    private String image(String lines) {
        return deploy(lines).getTask().getContainer().getImage();
    }

    private static List<String> volumes(ServiceSpec spec, int slot) {
        return NamedVolumes.names(
                NamedVolumes.mounts(Task.newBuilder().setSlot(slot).setSpec(spec.getTask()).build(), false).stream());
    }

    @Test
    void aTagKeepsItsVersionUntilItIsPulled() {
        pull(16);
        assertThat(image("")).endsWith(digest(16));
        published = 18;
        assertThat(image("")).endsWith(digest(16));
        pull(18);
        assertThat(image("")).endsWith(digest(18));
    }

    @Test
    void anOldTagOnTheNodeDowngradesNothingNotEvenAfterARemoval() {
        pull(16);
        assertThat(image("pull_policy: always")).endsWith(digest(17));
        published = 18;
        assertThat(image("")).endsWith(digest(17));
        remove();
        assertThat(image("")).endsWith(digest(17));
    }

    @Test
    void anImageThatMayNotBePulledIsCopiedAndKeepsToItsPlatform() {
        assertThatThrownBy(() -> deploy("pull_policy: never")).hasMessageContaining("no node has the image");
        pull(16);
        TaskSpec task = deploy("pull_policy: never").getTask();
        assertThat(task.getContainer().getImage()).matches("localhost/s-web:[0-9a-f]{12}");
        assertThat(task.getPlacement().getPlatformsList()).map(Platform::getArchitecture).containsExactly("arm64");
    }

    @Test
    void aBuiltImageKeepsToItsPlatformAlsoWithoutTheNextBuild() {
        String file = "services: {web: {build: .}}";
        DeployOptions noBuild = options;
        options = new DeployOptions(false, Resolve.DEFAULT, _ -> Optional.empty(), _ -> {},
                Map.of(folder.read(folder.write("a.yml", file)).builds().getFirst(),
                        new BuiltImage("localhost/s-web:0123456789ab", JsonParser.parseString(inspection(16)))));
        TaskSpec task = deployFile(file).getTask();
        assertThat(task.getPlacement().getPlatformsList()).map(Platform::getArchitecture).containsExactly("arm64");
        options = noBuild;
        assertThat(deployFile(file).getTask()).isEqualTo(task);
    }

    @Test
    void aPushedImageKeepsToItsPlatformButAPublishedOneDoesNot() {
        pull(16);
        TaskSpec.Builder task = TaskSpec.newBuilder();
        LocalPlatforms.restrict(task, ask("/images/id16/json"), false);
        assertThat(task.hasPlacement()).isFalse();
        LocalPlatforms.restrict(task, ask("/images/id16/json"), true);
        assertThat(task.getPlacement().getPlatformsList()).map(Platform::getArchitecture).containsExactly("arm64");
    }

    @Test
    void aNewServiceLeavesTheVolumeOfItsImageToItsNode() {
        assertThat(volumes(deploy(""), 1)).isEmpty();
    }

    @Test
    void aStoredPolicyGoesWithTheNextChangeOfTheTasks() {
        ServiceSpec stored = deploy("volumes: [/data]\ndeploy: {labels: {osmia.volumes: stay}}");
        assertThat(deploy("volumes: [/data]")).isEqualTo(stored);
        assertThat(ServiceSettings.VOLUMES.find(deploy("volumes: [/data]\nuser: other"))).isEmpty();
    }

    @Test
    void theVolumeOfAnImageOutlastsAnOutageOfItsRegistry() {
        ServiceSpec first = deploy("volumes: [/data]");
        assertThat(volumes(first, 1)).containsExactly("s_web-data-1");
        published = 0;
        assertThat(deploy("")).isEqualTo(first);
        assertThat(volumes(deploy("tmpfs: /data"), 1)).isEmpty();
    }

    @Test
    void theVolumeOfAnImageIsSharedByVolumesFrom() {
        deployFile(StackFolder.service("volumes: [/a]") + "  other: {image: nginx, volumes_from: [web]}");
        assertThat(volumes(spec("s_other"), 1)).containsExactly("s_web-a-1", "s_web-data-1");
    }

    @Test
    void runningContainersKeepTheirImageAndTheirVolumes() {
        pull(16);
        String second = "b".repeat(64);
        options = options.withRunning(Map.of("web",
                new RunningService("n1", "id16", Map.of(1, Map.of("/data", ANONYMOUS), 3, Map.of("/data", second)),
                        List.of())));
        ServiceSpec moved = deploy("pull_policy: always");
        assertThat(moved.getTask().getContainer().getImage()).endsWith(digest(16));
        assertThat(Stream.of(1, 2, 3).map(slot -> volumes(moved, slot).getFirst()))
                .containsExactly(ANONYMOUS, second, "s_web-data-3");
        assertThat(ServiceSettings.FIRST_NODE.find(moved)).contains("n1");
        options = options.withRunning(Map.of());
        assertThat(deploy("")).isEqualTo(moved);
        remove();
        assertThat(deploy("").getTask()).isEqualTo(moved.getTask());
    }

    @Test
    void aServiceOfAnEarlierReleaseRunsOnAndKeepsItsFilesAtTheNextChange() {
        ServiceSpec.Builder released = folder.spec("environment: {A: 'False'}").toBuilder();
        released.getTaskBuilder().getContainerBuilder().setImage("nginx:latest@" + digest(16));
        services.put("s_web", Service.newBuilder().setSpec(released).build());
        Task.Builder task =
                Task.newBuilder().setNodeId("n1").setSlot(1).setServiceAnnotations(released.getAnnotations());
        task.getStatusBuilder().getContainerBuilder().setContainerId("c1");
        tasks.add(task.build());
        engine.put("/containers/c1/json", "{'Mounts': [{'Destination': '/data', 'Name': '" + ANONYMOUS + "'}]}");
        assertThat(deploy("environment: {A: False}")).isEqualTo(released.build());
        assertThat(warnings).singleElement().asString().contains("loses the files in /data");
        ServiceSpec labelled = deploy("environment: {A: False}\ndeploy: {labels: {osmia.volumes: stay}}");
        assertThat(labelled.getAnnotations().getLabelsMap()).containsEntry("osmia.volumes", "stay");
        assertThat(labelled.getTask()).isEqualTo(released.getTask());
        assertThat(volumes(deploy("user: other"), 1)).containsExactly(ANONYMOUS);

        remove();
        copies.add(LocalData.newBuilder().setName(ANONYMOUS).addUsers("other_db.1").build());
        assertThatThrownBy(() -> deploy(""))
                .hasMessageContaining(ANONYMOUS + ", which other_db.1 of another stack uses");
    }

    @Test
    void anotherProjectOfTheSameNameIsRefused() {
        folder.write(".env", "STAGE=production");
        deploy("");
        folder.write(".env", "STAGE=live");
        deploy("");
        enter("checkout");
        folder.write(".env", "STAGE=live");
        deploy("");
        folder.write(".env", "STAGE=staging");
        remove();
        assertThatThrownBy(() -> deploy("")).hasMessageContainingAll("/production on n1", "another .env",
                "--take-over");
        options = options.withTakeOver(true);
        deploy("");
        options = options.withTakeOver(false);
        deploy("");
    }

    @Test
    void aMissingExternalVolumeIsRefused() {
        String file = StackFolder.service("volumes: ['old:/data']") + "volumes: {old: {external: true}}";
        assertThatThrownBy(() -> deployFile(file)).hasMessageContaining("line 5: no node has the external volume old");
        engine.put("/volumes", "{'Volumes': [{'Name': 'old'}]}");
        assertThat(volumes(deployFile(file), 1)).containsExactly("old");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        volumes: ['/var/run/docker.sock:/s']                               | node.id==n1 | node.id==n1
        <<: {volumes: ['/var/run/docker.sock:/s'], command: --providers.swarm} | ''      | ''
        extra_hosts: ['machine:host-gateway']                              | node.id==n1 | ''
        labels: [traefik.enable=true]                                      | node.id==n1 | ''
        <<: {network_mode: host, deploy: {placement: {constraints: [a==b]}}} | a==b      | ''
        """)
    void servicesThatRelyOnTheirMachineArePinned(String key, String own, String other) {
        deployFile(StackFolder.service(key) + "  other: {image: nginx}");
        assertThat(Stream.of("s_web", "s_other")
                .map(name -> String.join(",", spec(name).getTask().getPlacement().getConstraintsList())))
                .containsExactly(own, other);
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'user: other', node.id==n1"})
    void aServiceOfAnEarlierReleaseIsPinnedOnlyWithAChange(String change, String constraints) {
        String lines = "labels: [traefik.enable=true]\n";
        ServiceSpec.Builder released = deploy(lines).toBuilder();
        released.getTaskBuilder().getPlacementBuilder().clearConstraints();
        services.put("s_web", Service.newBuilder().setSpec(released).build());
        record = new ProjectRecord(STACK, Secret.getDefaultInstance());

        assertThat(String.join(",", deploy(lines + change).getTask().getPlacement().getConstraintsList()))
                .isEqualTo(constraints);
    }

    @Test
    void aPlainDependencyNeedNotBeHealthy() {
        ServiceSpec web = deployFile("""
            services:
              web: {image: nginx, depends_on: {a: {condition: service_started}, b: {condition: service_healthy}}}
              a: &checked {image: nginx, healthcheck: {test: 'true'}}
              b: *checked
            """);
        assertThat(ServiceSettings.DEPENDS_ON_STARTED.of(web)).containsExactly("s_a");
    }
}
