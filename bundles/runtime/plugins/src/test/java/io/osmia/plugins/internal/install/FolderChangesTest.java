package io.osmia.plugins.internal.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.stub.StreamObserver;
import io.osmia.plugins.internal.Activators;
import io.osmia.plugins.internal.PluginService;
import io.osmia.plugins.internal.ScriptedWorker;
import io.osmia.plugins.internal.follower.ClusterFollower;
import io.osmia.plugins.internal.follower.ClusterJars;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.install.FolderChanges.Change;
import io.osmia.plugins.internal.install.PluginStatus.State;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.PluginHeaders;
import io.osmia.plugins.internal.jar.TestJars;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.DesiredPlugin.Wish;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.ReadPluginRequest;
import io.osmia.wire.osmia.ReadPluginResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Constants;

/** The effect of plugin commands on a node's plugin folder. */
class FolderChangesTest extends PluginsInFelix {

    private static final Map<String, String> EXECUTOR = Map.of(JarReader.HEADER, "executor;name=spread");

    private FolderChanges changes;

    @BeforeEach
    void commands() {
        worker = new ScriptedWorker();
        changes = new FolderChanges(plugins, own, () -> Optional.ofNullable(worker));
    }

    private static byte[] jar(String version) throws IOException {
        return TestJars.jar(version, Map.of());
    }

    private Change install(byte[] jar, boolean update, boolean dryRun) throws ChangeRefused, IOException {
        return changes.install(Files.write(changes.incoming(), jar), update, TrialReport.of(dryRun, update));
    }

    private List<String> active() {
        return plugins.table().stream()
                .filter(line -> line.state() == State.ACTIVE)
                .map(PluginStatus::version)
                .toList();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(own)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> !name.equals(".kept")).toList();
        }
    }

    private static void refused(String why, ThrowingCallable change) {
        assertThatThrownBy(change).isInstanceOf(ChangeRefused.class).hasMessageContaining(why);
    }

    @Test
    void aPluginIsInstalledUpdatedRolledBackAndRemoved() throws Exception {
        assertThat(install(jar("1.0.0"), false, false))
                .isEqualTo(new Change("spread", "strategy", "", "1.0.0", 0));
        assertThat(files()).containsExactly("test.spread.jar");
        refused("is installed already", () -> install(jar("1.0.1"), false, false));

        assertThat(install(jar("1.0.1"), true, false))
                .isEqualTo(new Change("spread", "strategy", "1.0.0", "1.0.1", 0));
        assertThat(active()).containsExactly("1.0.1");
        assertThat(plugins.table().getFirst().former().orElseThrow().version()).hasToString("1.0.0");

        assertThat(changes.rollback("spread", TrialReport.of(false, false)))
                .isEqualTo(new Change("spread", "strategy", "1.0.1", "1.0.0", 0));
        assertThat(active()).containsExactly("1.0.0");
        changes.rollback("test.spread", TrialReport.of(false, false));
        assertThat(active()).containsExactly("1.0.1");

        assertThat(changes.remove("spread", TrialReport.of(false, false), false))
                .isEqualTo(new Change("spread", "strategy", "1.0.1", "", 0));
        assertThat(active()).isEmpty();
        assertThat(files()).isEmpty();
        refused("plugin spread not found", () -> changes.remove("spread", TrialReport.of(false, false), false));
        changes.rollback("test.spread", TrialReport.of(false, false));
        assertThat(active()).containsExactly("1.0.1");
    }

    @Test
    void theShippedOneIsUpdatedAndComesBackAndCannotBeRemoved() throws Exception {
        Files.write(shipped.resolve("spread.jar"), jar("2.0.0"));
        plugins.look();
        refused("came with the distribution", () -> changes.remove("spread", TrialReport.of(false, false), false));
        refused("no previous version", () -> changes.rollback("spread", TrialReport.of(false, false)));
        install(jar("1.5.0"), true, false);
        assertThat(active()).containsExactly("1.5.0");
        assertThat(changes.rollback("spread", TrialReport.of(false, false)).version()).isEqualTo("2.0.0");
        assertThat(active()).containsExactly("2.0.0");
        assertThat(changes.rollback("spread", TrialReport.of(false, false)).version()).isEqualTo("1.5.0");
        assertThat(changes.remove("spread", TrialReport.of(false, false), false).version()).isEqualTo("2.0.0");
        assertThat(active()).containsExactly("2.0.0");
    }

    @Test
    void aRollbackReturnsToTheShippedOneAlsoIfOtherJarsWereThereBeforeIt() throws Exception {
        Files.write(shipped.resolve("spread.jar"), jar("1.0.0"));
        plugins.look();
        for (String version : List.of("1.1.0", "1.1.0", "1.2.0")) {
            install(jar(version), true, false);
            assertThat(changes.rollback("spread", TrialReport.of(false, false)))
                    .isEqualTo(new Change("spread", "strategy", version, "1.0.0", 0));
        }
    }

    @Test
    void aJarTakesThePlaceOfAnotherBuildButNotOfItself() throws Exception {
        byte[] rebuilt = TestJars.jar("1.0.0", Map.of("Built", "again"));
        install(jar("1.0.0"), false, false);
        assertThat(install(rebuilt, true, false).formerVersion()).isEqualTo("1.0.0");
        assertThat(install(rebuilt, true, true).formerVersion()).isEmpty();
        assertThat(install(rebuilt, true, false).formerVersion()).isEmpty();
        assertThat(changes.rollback("spread", TrialReport.of(false, false)).formerVersion()).isEqualTo("1.0.0");
        install(rebuilt, true, false);
        Files.write(shipped.resolve("spread.jar"), rebuilt);
        plugins.look();
        assertThat(changes.remove("spread", TrialReport.of(false, false), false))
                .isEqualTo(new Change("spread", "strategy", "", "1.0.0", 0));
    }

    @Test
    void aDryRunTouchesNothing() throws Exception {
        assertThat(install(jar("1.0.0"), false, true).version()).isEqualTo("1.0.0");
        assertThat(files()).isEmpty();
        install(jar("1.0.0"), false, false);
        install(jar("1.0.1"), true, false);
        assertThat(install(jar("1.0.2"), true, true).formerVersion()).isEqualTo("1.0.1");
        assertThat(changes.rollback("spread", TrialReport.of(true, false)).version()).isEqualTo("1.0.0");
        assertThat(changes.remove("spread", TrialReport.of(true, false), false).formerVersion()).isEqualTo("1.0.1");
        refused("use 'osmia plugin install'", () -> install(
                TestJars.jar("1.0.0", Map.of(Constants.BUNDLE_SYMBOLICNAME, "test.other")), true, true));
        assertThat(active()).containsExactly("1.0.1");
        assertThat(files()).containsExactly("test.spread.jar");
    }

    @Test
    void whatIsRefusedLeavesTheFolderAsItWas() throws Exception {
        install(jar("1.0.0"), false, false);
        byte[] before = Files.readAllBytes(own.resolve("test.spread.jar"));
        byte[] whole = jar("1.0.1");
        refused("not a complete jar", () -> install(Arrays.copyOf(whole, whole.length / 2), true, false));
        refused("of the plugin SPI", () -> install(
                TestJars.jar("1.0.1", Map.of(PluginHeaders.SPI, "[2.0,3)")), true, false));
        refused("does not resolve", () -> install(
                TestJars.jar("1.0.1", Map.of(Constants.IMPORT_PACKAGE, "nobody.has.this")), true, false));
        refused("AssertionError: broken", () -> install(
                TestJars.withClass(Activators.Throwing.class, TestJars.jar("1.0.1", Map.of(
                        Constants.BUNDLE_ACTIVATOR, Activators.Throwing.class.getName(),
                        Constants.IMPORT_PACKAGE, "org.osgi.framework"))),
                true, false));
        assertThat(Files.readAllBytes(own.resolve("test.spread.jar"))).isEqualTo(before);
        assertThat(files()).containsExactly("test.spread.jar");
        assertThat(active()).containsExactly("1.0.0");
        assertThat(plugins.table()).hasSize(1);
    }

    @Test
    void aRefusedJarIsRemovedByTheNameThatListsShow() throws Exception {
        Files.writeString(own.resolve("half.jar"), "no jar");
        Files.write(own.resolve("future.jar"), TestJars.jar("3.0.0", Map.of(PluginHeaders.SPI, "[2.0,3)")));
        plugins.look();
        assertThat(plugins.table()).extracting(PluginStatus::name).containsExactlyInAnyOrder("half.jar", "spread");
        changes.remove("half.jar", TrialReport.of(true, false), false);
        assertThat(files()).hasSize(2);
        changes.remove("half.jar", TrialReport.of(false, false), false);
        assertThat(changes.remove("spread", TrialReport.of(false, false), false).formerVersion()).isEqualTo("3.0.0");
        assertThat(files()).isEmpty();
        assertThat(plugins.table()).isEmpty();
        refused("half.jar", () -> changes.remove("half.jar", TrialReport.of(false, false), false));
    }

    @Test
    void anExecutorWithWorkloadsIsRemovedOnlyByForce() throws Exception {
        install(TestJars.jar("1.0.0", EXECUTOR), false, false);
        worker.workloads = 3;
        refused("manages 3 workloads of this node",
                () -> changes.remove("spread", TrialReport.of(false, false), false));
        assertThat(install(TestJars.jar("1.0.1", EXECUTOR), true, false).workloads()).isEqualTo(3);
        worker.refusals.add("it does not find the workload of task x");
        refused("it does not find the workload of task x",
                () -> install(TestJars.jar("1.0.2", EXECUTOR), true, false));
        assertThat(active()).containsExactly("1.0.1");
        assertThat(changes.remove("spread", TrialReport.of(false, false), true).version()).isEmpty();
    }

    @Test
    void anExecutorIsNotRemovedOrRolledBackWhileTheShippedOneDoesNotTakeOver() throws Exception {
        Files.write(shipped.resolve("spread.jar"), TestJars.jar("1.0.0", EXECUTOR));
        plugins.look();
        install(TestJars.jar("1.0.1", EXECUTOR), true, false);
        for (ThrowingCallable back : List.<ThrowingCallable>of(
                () -> changes.remove("spread", TrialReport.of(false, false), false),
                () -> changes.rollback("spread", TrialReport.of(false, false)))) {
            worker.refusals.add("the engine does not answer");
            refused("version 1.0.0, which would become active again, is refused: the engine does not answer", back);
            assertThat(active()).containsExactly("1.0.1");
            assertThat(files()).containsExactly("test.spread.jar");
            assertThat(plugins.table()).extracting(PluginStatus::state).containsExactly(State.ACTIVE, State.OVERLAID);
        }
        assertThat(changes.remove("spread", TrialReport.of(false, false), false).version()).isEqualTo("1.0.0");
        assertThat(active()).containsExactly("1.0.0");
        assertThat(files()).isEmpty();
    }

    @Test
    void aPluginWhoseFileWentAwayUnderItIsRemovedWhenTheShippedOneTakesOver() throws Exception {
        Files.write(shipped.resolve("spread.jar"), TestJars.jar("1.0.0", EXECUTOR));
        plugins.look();
        install(TestJars.jar("1.0.1", EXECUTOR), true, false);
        worker.refusals.add("the engine does not answer");
        Files.delete(own.resolve("test.spread.jar"));
        plugins.look();
        assertThat(active()).containsExactly("1.0.1");

        worker.refusals.add("the engine does not answer");
        refused("the engine does not answer", () -> changes.remove("spread", TrialReport.of(false, false), false));
        assertThat(active()).containsExactly("1.0.1");
        assertThat(changes.remove("spread", TrialReport.of(false, false), false).version()).isEqualTo("1.0.0");
        assertThat(active()).containsExactly("1.0.0");
    }

    /** A follower of the cluster's desired plugins, which can fetch the given jars. */
    private ClusterFollower follower(Map<String, byte[]> cluster) {
        return new ClusterFollower(plugins, changes, new ClusterJars(own.resolve(".kept")), (digest, into) -> {
            byte[] jar = cluster.get(digest);
            if (jar == null) {
                throw ChangeRefused.because("no node has it");
            }
            if (jar.length == 0) {
                throw new IOException("no space left");
            }
            Files.write(into, jar);
        }, (attempts, end) -> Duration.ofSeconds(attempts), nanos::get);
    }

    private static DesiredPlugin wanted(String change, byte[] jar, Wish wish) {
        return DesiredPlugin.newBuilder()
                .setSymbolicName("test.spread")
                .setName("spread")
                .setChange(change)
                .setDigest(JarReader.sha256(jar))
                .setWish(wish)
                .build();
    }

    @Test
    void aNodeGetsWhatTheClusterWantsUntilItIsRemovedThere() throws Exception {
        byte[] first = jar("1.0.0");
        byte[] second = jar("2.0.0");
        ClusterFollower follower = follower(Map.of(JarReader.sha256(first), first, JarReader.sha256(second), second));
        follower.heard(List.of(wanted("a", first, Wish.INSTALLED)));
        assertThat(follower.differences()).extracting(Plugin::getState).containsExactly("wanted");
        follower.follow();
        assertThat(active()).containsExactly("1.0.0");
        follower.heard(List.of(wanted("b", second, Wish.INSTALLED)));
        follower.follow();
        assertThat(active()).containsExactly("2.0.0");
        assertThat(follower.differences()).isEmpty();
        assertThat(new ClusterJars(own.resolve(".kept")).find(JarReader.sha256(second)))
                .hasValueSatisfying(copy -> assertThat(copy).hasBinaryContent(second));

        follower.heard(List.of(wanted("c", second, Wish.REMOVED)));
        follower.follow();
        assertThat(active()).isEmpty();
        follower.heard(List.of(wanted("d", first, Wish.INSTALLED)));
        follower.follow();
        assertThat(active()).as("installed again").containsExactly("1.0.0");
    }

    @Test
    void whatAnOperatorDoesToOneNodeStays() throws Exception {
        byte[] first = jar("1.0.0");
        ClusterFollower follower = follower(Map.of(JarReader.sha256(first), first));
        follower.heard(List.of(wanted("a", first, Wish.INSTALLED)));
        follower.follow();
        install(jar("1.5.0"), true, false);
        follower.follow();
        assertThat(active()).containsExactly("1.5.0");
        assertThat(follower.differences()).extracting(Plugin::getMessage)
                .containsExactly("this node has a locally installed jar; 'osmia plugin update --all' replaces it");
        changes.remove("spread", TrialReport.of(false, false), false);
        follower.follow();
        assertThat(active()).isEmpty();
    }

    @Test
    void whatDoesNotSucceedIsTriedAgainAfterAPause() throws Exception {
        byte[] first = jar("1.0.0");
        Map<String, byte[]> cluster = new HashMap<>();
        ClusterFollower follower = follower(cluster);
        follower.heard(List.of(wanted("a", first, Wish.INSTALLED)));
        follower.follow();
        assertThat(follower.differences()).extracting(Plugin::getMessage)
                .containsExactly("no node has it; it is tried again");
        cluster.put(JarReader.sha256(first), first);
        follower.follow();
        assertThat(active()).as("before the pause is over").isEmpty();
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        follower.follow();
        assertThat(active()).containsExactly("1.0.0");
    }

    @Test
    void aNodeThatIsBackDoesNotWaitForTheEndOfThePause() throws Exception {
        byte[] first = jar("1.0.0");
        Map<String, byte[]> cluster = new HashMap<>();
        ClusterFollower follower = follower(cluster);
        follower.heard(List.of(wanted("a", first, Wish.INSTALLED)));
        follower.follow();
        cluster.put(JarReader.sha256(first), first);
        follower.heard(List.of(wanted("a", first, Wish.INSTALLED)));
        follower.follow();
        assertThat(active()).containsExactly("1.0.0");
    }

    @Test
    void aJarThatCannotBeWrittenDoesNotKeepOthersAway() throws Exception {
        byte[] first = jar("1.0.0");
        byte[] large = {};
        ClusterFollower follower = follower(Map.of(JarReader.sha256(first), first, JarReader.sha256(large), large));
        follower.heard(List.of(
                wanted("a", large, Wish.INSTALLED).toBuilder().setSymbolicName("test.large").build(),
                wanted("b", first, Wish.INSTALLED)));
        follower.follow();
        assertThat(active()).containsExactly("1.0.0");
        assertThat(follower.differences()).extracting(Plugin::getMessage)
                .containsExactly("java.io.IOException: no space left; it is tried again");
    }

    private ReadPluginResponse read(byte[] jar, long offset) {
        PluginService service = new PluginService(
                plugins, changes, bundle -> Optional.empty(), file -> file, new ClusterJars(own.resolve(".kept")),
                List::of, () -> 0);
        List<ReadPluginResponse> answers = new ArrayList<>();
        service.readPlugin(
                ReadPluginRequest.newBuilder().setDigest(JarReader.sha256(jar)).setOffset(offset).build(),
                new StreamObserver<>() {
                    @Override
                    public void onNext(ReadPluginResponse answer) {
                        answers.add(answer);
                    }

                    @Override
                    public void onError(Throwable cause) {
                        throw new AssertionError(cause);
                    }

                    @Override
                    public void onCompleted() {
                        // the response has already arrived
                    }
                });
        return answers.getFirst();
    }

    @Test
    void anActiveJarIsReadFromAnyOffset() throws Exception {
        byte[] jar = jar("1.0.0");
        install(jar, false, false);
        assertThat(read(jar, 0).getData().toByteArray()).isEqualTo(jar);
        assertThat(read(jar, 10).getData().toByteArray()).isEqualTo(Arrays.copyOfRange(jar, 10, jar.length));
        for (long outside : new long[] {jar.length, Long.MAX_VALUE, -1}) { // -1 is the greatest unsigned offset
            assertThat(read(jar, outside).getData().isEmpty()).isTrue();
            assertThat(read(jar, outside).getSize()).isEqualTo(jar.length);
        }
    }
}
