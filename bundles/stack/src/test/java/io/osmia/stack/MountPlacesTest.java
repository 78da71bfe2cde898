package io.osmia.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.client.engine.NodePath;
import io.osmia.client.plugin.FileTree;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.compose.TreeFiles;
import io.osmia.stack.internal.mounts.ClusterFacts;
import io.osmia.stack.internal.project.NodeFacts;
import io.osmia.stack.internal.project.ProjectDeployment;
import io.osmia.stack.internal.project.ProjectRecord;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.StackSpecs;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.FileSource;
import io.osmia.stack.model.StackException;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.engine.PathState;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deployments to two nodes, of which n1 may be the machine with the project. */
class MountPlacesTest {

    private static final PathState NOTHING = new PathState(PathState.Kind.ABSENT, "");

    private final Map<String, Service> services = new HashMap<>();
    private final Map<String, String> places = new HashMap<>();
    private final List<LocalData> copies = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private Function<Path, PathState> first = PathState::of;
    private Function<Path, PathState> second = _ -> NOTHING;

    @TempDir
    private Path dir;

    private StackFolder folder;

    @BeforeEach
    void project() throws IOException {
        enter("shop");
        folder.write("site.conf", "text");
        folder.write("conf/a.conf", "text");
        folder.write("conf/empty", "");
        folder.write("db/rows", new byte[1]);
        folder.write("kept/.gitkeep", "");
        Files.createDirectories(dir.resolve("shop/tree/empty"));
        folder.write("large/film", new byte[512_000]);
        Files.createSymbolicLink(folder.write("linked/a", "text").resolveSibling("b"), Path.of("../site.conf"));
    }

    private void enter(String name) {
        folder = new StackFolder(dir.resolve(name));
        folder.compose = true;
    }

    private NodePath ask(String path) {
        Map<Node, PathState> states = new LinkedHashMap<>();
        states.put(Node.newBuilder().setId("n2").build(), second.apply(Path.of(path)));
        states.put(Node.newBuilder().setId("n1").build(), first.apply(Path.of(path)));
        return new NodePath(states, List.of());
    }

    /** Returns the lines about the mounts, or the problems. */
    private String deploy(String file) {
        return deploy(() -> folder.read(folder.write("a.yml", file)));
    }

    private String deploy(Supplier<Stack> reading) {
        List<String> lines = new ArrayList<>();
        try {
            Stack stack = reading.get();
            ProjectDeployment deployment = deployment(stack);
            StackSpecs specs = stack.placed(deployment);
            lines.addAll(deployment.report());
            specs.services().forEach(
                    service -> services.put(service.name(), Service.newBuilder().setSpec(service.spec()).build()));
            specs.configs().forEach(config -> places.put(config.name(), config.spec().getData().toStringUtf8()));
        } catch (StackException e) {
            lines.addAll(e.problems());
        }
        return String.join("\n", lines).replace(dir.toString(), "");
    }

    private ProjectDeployment deployment(Stack stack) {
        return stack.deployment(new DeployOptions(false, DeployOptions.Resolve.NEVER, _ -> Optional.empty()),
                new ClusterFacts(services, places, Map.of("n1", "n1", "n2", "n2"), this::ask, () -> copies, true),
                new NodeFacts(List.of(), List.of(), _ -> List.of(), _ -> ResolveImageResponse.getDefaultInstance()),
                new ProjectRecord(new Namespace("s"), Secret.getDefaultInstance()), new Findings(warnings::add));
    }

    private String mount(String mounts) {
        return deploy(StackFolder.service("volumes: [" + mounts + "]"));
    }

    /** The first task leaves records of the bind mounts that it writes. */
    private void runAndRemove() {
        for (Mount mount : spec("web").getTask().getContainer().getMountsList()) {
            if (mount.getType() == Mount.Type.BIND && !mount.getReadonly()) {
                copies.add(LocalData.newBuilder().setName(mount.getSource()).addUsers("s_web.1")
                        .setNodeId(ServiceSettings.FIRST_NODE.find(spec("web")).orElseThrow()).build());
            }
        }
        services.clear();
    }

    private ServiceSpec spec(String name) {
        return services.get("s_" + name).getSpec();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ./site.conf:/a        | is uploaded: 1 file  | is uploaded: 1 file
            ./conf:/etc/app       | is uploaded: 2 files | is uploaded: 2 files
            ./db:/a:ro            | is uploaded: 1 file  | is uploaded: 1 file
            ./conf:/a             | /shop/conf, found on n1         | further files stay in the new volume s_folder-conf
            ./conf:/etc/app:rw    | /shop/conf, found on n1         | further files stay
            ./db:/etc/app         | /shop/db, found on n1           | cannot be uploaded: tasks may write to it
            ./large:/a:ro         | /shop/large, found on n1        | film has 500 KiB or more; put it into the image
            ./linked:/a:ro        | /shop/linked, found on n1       | b is a link
            ./new:/a              | /shop/new, new on n1            | stays in the new volume s_folder-new
            ./kept:/etc/app       | /shop/kept, new on n1           | stays in the new volume s_folder-kept
            ./new:/a, ./new/b:/b  | /shop/new/b, new on n1          | ./new/b is within the mounted new
            ./n:/a:ro, ./n/b:/b   | /shop/n, new on n1              | ./n/b is within the mounted n
            ./db:/a:ro, ./db/b:/b | /shop/db, found on n1           | ./db is uploaded
            ./tree:/a             | /shop/tree, found on n1         | stays in the new volume s_folder-tree
            ./none.conf:/a        | ./none.conf does not exist      | ./none.conf does not exist
            /nonexistent/data:/a  | which creates it                | which creates it
            """)
    void aMountTravelsOrStays(String mounts, String fromANode, String fromALaptop) {
        assertThat(mount(mounts)).contains(fromANode);
        services.clear();
        places.clear();
        first = _ -> NOTHING;
        assertThat(mount(mounts)).contains(fromALaptop);
    }

    @ParameterizedTest
    @CsvSource({"./db:/a, true", "./new:/a, true", "./large:/a:ro, true", "./new:/a, false"})
    void dataKeepTheirPlaceFromAnotherFolderAndAfterARemoval(String mount, boolean fromANode) {
        first = fromANode ? PathState::of : _ -> NOTHING;
        mount(mount);
        ServiceSpec before = spec("web");
        runAndRemove();
        first = path -> path.startsWith(dir.resolve("copy")) ? NOTHING : PathState.of(path);
        enter("copy");
        folder.write("new/other", "of the developer");

        mount(mount);

        assertThat(spec("web")).isEqualTo(before);
        assertThat(ServiceSettings.VOLUMES.find(before)).isEmpty();
    }

    @Test
    void anotherCheckoutIsToldThatItsFilesAreNotDeployed() {
        mount("./conf:/www");
        mount("./conf:/www");
        assertThat(warnings).isEmpty();
        enter("copy");
        folder.write("conf/a.conf", "changed");
        mount("./conf:/www");
        assertThat(warnings).singleElement().asString().contains("./conf here are not deployed", "/shop/conf on n1",
                "add ':ro' and run 'osmia config rm osmia.s_folder-conf'");
        places.remove("osmia.s_folder-conf");
        assertThat(mount("./conf:/www:ro")).contains("is uploaded: 1 file");
    }

    @Test
    void theFilesOfARepositoryReplaceAFolderOnlyAfterTheAdvisedSteps() {
        mount("./conf:/www");

        assertThat(deploy(() -> ofRepository("./conf:/www"))).contains("tasks would not see the files of ./conf",
                "; with ':ro' and after 'osmia config rm osmia.s_folder-conf'");
        assertThat(deploy(() -> ofRepository("./conf:/www:ro")))
                .contains("; after 'osmia config rm osmia.s_folder-conf'");
        places.remove("osmia.s_folder-conf");
        assertThat(deploy(() -> ofRepository("./conf:/www:ro"))).contains("is uploaded: 1 file");
    }

    private Stack ofRepository(String mount) {
        Map<String, String> contents =
                Map.of("a.yml", StackFolder.service("volumes: [" + mount + "]"), "conf/a.conf", "new");
        FileTree tree = new FileTree() {
            @Override
            public Map<String, FileTree.Kind> files() {
                return contents.keySet().stream().collect(Collectors.toMap(path -> path, _ -> FileTree.Kind.FILE));
            }

            @Override
            public byte[] read(String path) {
                return contents.getOrDefault(path, "").getBytes(StandardCharsets.UTF_8);
            }
        };
        return Stack.read("s",
                TreeFiles.input(tree, Path.of(""), List.of("a.yml"), Map.of(), false, _ -> {}).withCompose(true),
                warnings::add);
    }

    @Test
    void aVolumeWithARelativeDeviceIsAFolderOfTheProject() {
        assertThat(deploy(StackFolder.service("volumes: ['v:/etc/app:Z', './site.conf:/b:z']")
                + "volumes: {v: {driver: local, driver_opts: {type: none, o: bind, device: ./conf}}}"))
                .contains("./conf stays in /shop/conf, found on n1");
        assertThat(ServiceSettings.RELABEL.find(spec("web"))).contains("/etc/app:Z");
    }

    @Test
    void aMovedProjectDoesNotStartOnAnEmptyFolder() throws IOException {
        mount("./db:/a");
        runAndRemove();
        Files.move(dir.resolve("shop"), dir.resolve("moved"));

        enter("laptop");
        assertThat(mount("./db:/a")).contains("was in /shop/db on n1, and that project is gone");
        enter("moved");
        assertThat(mount("./db:/a")).contains("has files in /moved/db on n1", "was in /shop/db",
                "config rm osmia.s_folder-db'");
        places.remove("osmia.s_folder-db");
        assertThat(mount("./db:/a")).endsWith("/moved/db, found on n1");
    }

    @Test
    void theVolumeOfATrialDoesNotHideTheRealFolder() {
        first = _ -> NOTHING;
        enter("trial");
        mount("./db:/a");
        services.clear();

        first = PathState::of;
        enter("shop");
        assertThat(mount("./db:/a")).contains("has files in /shop/db on n1", "was in the volume s_folder-db");
        places.remove("s_folder-db");
        assertThat(mount("./db:/a")).endsWith("/shop/db, found on n1");
    }

    @Test
    void withoutItsConfigAPathIsLookedForAgain() {
        places.put("osmia.s_folder-large", "FOLDER gone /srv/large");
        assertThat(mount("./large:/a:ro")).contains("has left; after 'osmia config rm osmia.s_folder-large'");
        places.remove("osmia.s_folder-large");
        assertThat(mount("./large:/a:ro")).endsWith("found on n1");

        first = _ -> NOTHING;
        places.put("s_folder-conf", "VOLUME");
        mount("./conf:/etc/app");
        assertThat(warnings).anyMatch(warning -> warning.contains("'osmia config rm s_folder-conf'"));
        places.remove("s_folder-conf");
        assertThat(mount("./conf:/etc/app")).contains("is uploaded");
    }

    @Test
    void theRecordTellsTheNodeAfterAMove() {
        mount("./db:/a");
        copies.add(LocalData.newBuilder().setName(dir + "/shop/db").setNodeId("n2").addUsers("s_web.1").build());

        assertThat(mount("./db:/a")).endsWith("/shop/db, now on n2");
    }

    @Test
    void theConfigOfAWrittenFolderNamesNoNode() {
        mount("./db:/a, ./new:/b");
        ServiceSpec before = spec("web");
        assertThat(places).containsEntry("osmia.s_folder-db", "FOLDER recorded " + dir + "/shop/db");
        assertThat(mount("./db:/a, ./new:/b")).endsWith("/shop/new, now on n1");
        assertThat(spec("web")).isEqualTo(before);
        services.clear();
        assertThat(mount("./db:/a")).endsWith("/shop/db, now on n1");
    }

    @Test
    void theNodeInAConfigOfTheLastReleaseCountsUntilThereIsARecord() {
        places.put("osmia.s_folder-old", "FOLDER n2 /srv/data");
        assertThat(mount("./old:/a")).endsWith("/srv/data, now on n2");
        copies.add(LocalData.newBuilder().setName("/srv/data").setNodeId("n1").addUsers("s_web.1").build());
        assertThat(mount("./old:/a")).endsWith("/srv/data, now on n1");
    }

    @ParameterizedTest
    @CsvSource({"mode: global, true", "labels: [osmia.volumes=disposable], true", "replicas: 1, false"})
    void aWrittenFileConstrainsOnlyAServiceThatDoesNotFollowIt(String setting, boolean constrained) {
        deploy("services: {web: {image: app, volumes: ['./db/rows:/rows'], deploy: {" + setting + "}}}");
        assertThat(spec("web").getTask().getPlacement().getConstraintsList().contains("node.id==n1"))
                .isEqualTo(constrained);
    }

    @Test
    void aStackOfTheOtherReadingKeepsItsFolder() {
        folder.compose = false;
        services.put("s_web", Service.newBuilder().setSpec(folder.spec("volumes: [./db:/a]")).build());
        enter("copy");

        assertThat(mount("./db:/a")).endsWith("/shop/db, found on n1");
    }

    @Test
    void filesThatHaveTravelledAreNotReplacedByAnEmptyFolder() {
        mount("./conf:/etc/app");
        enter("copy");

        assertThat(mount("./conf:/etc/app"))
                .contains("line 4: ./conf was uploaded with the stack, but here it is missing");
        folder.write("conf/.gitkeep", "");
        assertThat(mount("./conf:/etc/app")).contains("but here it is missing or empty");
    }

    @ParameterizedTest
    @CsvSource({"./new:/a", "./new/deep:/a"})
    void aMountThatIsAddedElsewhereFindsItsDataInTheProjectOnTheNode(String earlier) {
        mount(earlier);
        enter("copy");

        assertThat(mount(earlier + ", ./db:/b")).contains("./db stays in /shop/db, found on n1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ./none:/a:ro          | ./none is empty, so tasks see an empty folder
            ./db:/a:ro, ./db/b:/b | does not show the files that tasks write below it
            ./new:/etc/app        | after 'osmia config rm s_folder-new' they replace the volume
            ./conf:/etc/app       | replaces s_folder-new
            """)
    void filesThatTasksWillNotSeeEarnAWarning(String mounts, String warning) {
        first = _ -> NOTHING;
        mount("./new:/etc/app");
        folder.write("new/later", "text");

        mount(mounts);

        assertThat(warnings).singleElement().asString().contains(warning);
    }

    @Test
    void aRenamedFolderIsNotEmptyInSilence() {
        mount("./db:/a");
        mount("./other:/a");

        assertThat(warnings).singleElement().asString().contains("./other is new, and replaces");
    }

    @Test
    void amongCopiesOnlyTheUsersOwnIsChosen() {
        second = _ -> new PathState(PathState.Kind.FOLDER, "a copy");
        assertThat(mount("./db:/a")).endsWith("found on n1");

        first = _ -> new PathState(PathState.Kind.FOLDER, "another copy");
        assertThat(mount("./new:/b")).contains("has files on n2 and n1; choose the node");
    }

    @Test
    void aConfigThatADeployerCanCreateNamesNoPath() {
        places.put("s_folder-db", "FOLDER n2 /of/another/team");

        assertThat(mount("./db:/a")).endsWith("/shop/db, found on n1");
    }

    @Test
    void aFolderTravelsWithItsModesOverAnEmptyOne() throws IOException {
        Files.setAttribute(folder.write("bin/start", "text"), "unix:mode", 0750);

        mount("./bin/:/opt/:ro");

        ContainerSpec container = spec("web").getTask().getContainer();
        assertThat(container.getMountsList()).singleElement()
                .matches(tmpfs -> tmpfs.getType() == Mount.Type.TMPFS && tmpfs.getReadonly());
        assertThat(container.getSecrets(0).getFile().getName()).isEqualTo("/opt/start");
        assertThat(container.getSecrets(0).getFile().getMode()).isEqualTo(0750);
    }

    @Test
    void usersOfSharedVolumesStartOnTheNodeOfTheFolder() {
        deploy("""
                services:
                  a: {image: app, volumes: ['one:/a']}
                  b: {image: app, volumes: ['one:/a', 'two:/b']}
                  c: {image: app, volumes: ['two:/b', './db:/c']}
                  d: {image: app, volumes: ['/etc/localtime:/etc/localtime']}
                volumes: {one: {}, two: {}}
                """);

        assertThat(Stream.of("a", "b", "c", "d").map(name -> ServiceSettings.FIRST_NODE.find(spec(name)).orElse("")))
                .containsExactly("n1", "n1", "n1", "");
    }

    @Test
    void anUploadedFileMountsNoFileOfThisMachine() {
        FileSource uploads = new FileSource() {
            @Override
            public InputStream open(Path file) throws IOException {
                throw new IOException("it was not uploaded");
            }

            @Override
            public boolean exists(Path file) {
                return false;
            }

            @Override
            public Path workingFolder() {
                return Path.of("");
            }
        };
        String file = StackFolder
                .service("volumes: ['./" + Path.of("").toAbsolutePath().relativize(dir) + "/shop/conf:/a:ro']");
        Stack stack = Stack.read("s", new StackInput(List.of(Path.of("-")), List.of(), Map.of(),
                new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)), uploads, true), warnings::add);
        first = _ -> NOTHING;

        assertThatThrownBy(
                () -> stack.placed(deployment(stack)))
                .hasMessageContaining("/shop/conf was not uploaded; add it");
    }
}
