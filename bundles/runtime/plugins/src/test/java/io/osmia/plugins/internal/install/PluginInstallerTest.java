package io.osmia.plugins.internal.install;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.plugins.internal.Activators;
import io.osmia.plugins.internal.ScriptedWorker;
import io.osmia.plugins.internal.install.PluginStatus.State;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.PluginHeaders;
import io.osmia.plugins.internal.jar.TestJars;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;

/** The installer, tested with jars that hold only a manifest. */
class PluginInstallerTest extends PluginsInFelix {

    private List<String> active() {
        return plugins.table().stream()
                .filter(line -> line.state() == State.ACTIVE)
                .map(line -> line.name() + " " + line.version())
                .toList();
    }

    @Test
    void aShippedPluginIsActive() throws Exception {
        write(shipped.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        assertThat(active()).containsExactly("spread 1.0.0");
        assertThat(running()).containsExactly("1.0.0");
    }

    @Test
    void theNodesOwnJarStandsInFrontAndTheShippedOneComesBack() throws Exception {
        write(shipped.resolve("spread.jar"), TestJars.jar("2.0.0"));
        write(own.resolve("spread.jar"), TestJars.jar("1.5.0"));
        plugins.look();
        assertThat(running()).containsExactly("1.5.0");
        assertThat(states()).containsExactly("1.5.0 ACTIVE", "2.0.0 OVERLAID");

        Files.delete(own.resolve("spread.jar"));
        plugins.look();
        assertThat(running()).containsExactly("2.0.0");
        assertThat(states()).containsExactly("2.0.0 ACTIVE");
    }

    @Test
    void aLookSaysWhatCameOfEachFile() throws Exception {
        Path first = own.resolve("a.jar");
        Path second = own.resolve("b.jar");
        Path old = shipped.resolve("old.jar");
        Path strange = own.resolve("strange.jar");
        write(first, TestJars.jar("1.0.0"));
        write(old, TestJars.jar("0.9.0"));
        assertThat(plugins.look()).isEqualTo(Map.of(
                first, new InstallOutcome.Installed(), old,
                new InstallOutcome.PassedOver(
                        "another jar of the folder takes precedence: " + own.resolve("a.jar") + "; delete that file")));
        assertThat(plugins.look()).as("nothing has changed").isEmpty();

        write(second, TestJars.jar("2.0.0", Map.of(PluginHeaders.SPI, "[2.0,3)")));
        write(strange, new byte[10]);
        Map<Path, InstallOutcome> verdicts = plugins.look();
        assertThat(verdicts).containsEntry(first, new InstallOutcome.Unchanged());
        assertThat(verdicts.get(second).obstacle()).hasValueSatisfying(why -> assertThat(why).contains("plugin SPI"));
        assertThat(verdicts.get(strange)).isInstanceOf(InstallOutcome.Refused.class);
    }

    @Test
    void theNewestOfSeveralOwnJarsIsTaken() throws Exception {
        write(own.resolve("a.jar"), TestJars.jar("1.0.0"));
        write(own.resolve("b.jar"), TestJars.jar("1.0.1"));
        plugins.look();
        assertThat(running()).containsExactly("1.0.1");
    }

    @Test
    void anotherVersionTakesThePlaceOfTheFormer() throws Exception {
        for (String version : List.of("1.0.0", "1.0.1", "1.0.0")) {
            write(own.resolve("spread.jar"), TestJars.jar(version));
            plugins.look();
            assertThat(running()).containsExactly(version);
        }
    }

    @Test
    void aTruncatedJarIsNamedAndRefusedAndTheFormerStays() throws Exception {
        byte[] whole = TestJars.jar("1.0.1");
        write(shipped.resolve("spread.jar"), TestJars.jar("0.9.0"));
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();

        write(own.resolve("spread.jar"), Arrays.copyOf(whole, whole.length / 2));
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(plugins.table())
                .anySatisfy(line -> {
                    assertThat(line.state()).isEqualTo(State.REFUSED);
                    assertThat(line.file()).isEqualTo(own.resolve("spread.jar"));
                    assertThat(line.message()).contains("not a complete jar");
                })
                .anySatisfy(line -> assertThat(line.version() + " " + line.state()).isEqualTo("1.0.0 ACTIVE"));

        write(own.resolve("spread.jar"), whole);
        plugins.look();
        assertThat(running()).containsExactly("1.0.1");
        assertThat(states()).doesNotContain(" REFUSED");
    }

    @Test
    void aJarThatDoesNotResolveIsRefusedAndTheFormerStays() throws Exception {
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        write(own.resolve("spread.jar"), TestJars.jar("1.0.1", Map.of(Constants.IMPORT_PACKAGE, "nobody.has.this")));
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(plugins.table()).anySatisfy(line -> {
            assertThat(line.version()).isEqualTo("1.0.1");
            assertThat(line.state()).isEqualTo(State.REFUSED);
            assertThat(line.message()).contains("does not resolve").contains("nobody.has.this");
        });
    }

    @Test
    void aJarWithoutTheHeaderIsNoPlugin() throws Exception {
        write(own.resolve("library.jar"), TestJars.jar("1.0.0", Map.of(JarReader.HEADER, "library;name=x")));
        plugins.look();
        assertThat(running()).isEmpty();
        assertThat(plugins.table().getFirst().message()).contains("Osmia-Plugin is 'library;name=x'");
    }

    @Test
    void hiddenFilesAreLeftAlone() throws Exception {
        write(own.resolve(".spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        assertThat(plugins.table()).isEmpty();
    }

    @Test
    void anInstalledBundleIsTakenUpAgainAfterARestart() throws Exception {
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        long id = bundles().findFirst().orElseThrow().getBundleId();
        installer().look();
        assertThat(bundles().map(Bundle::getBundleId)).containsExactly(id);
    }

    @Test
    void aPluginThatWasNotStartedIsStartedAtTheNextLook() throws Exception {
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        bundles().findFirst().orElseThrow().stop();
        assertThat(running()).isEmpty();
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
    }

    @Test
    void aJarThatIsDamagedWhileTheNodeIsDownLeavesItsFormerContentActive() throws Exception {
        write(shipped.resolve("spread.jar"), TestJars.jar("0.9.0"));
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();

        write(own.resolve("spread.jar"), Arrays.copyOf(TestJars.jar("1.0.1"), 100));
        plugins = installer();
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(states()).contains("1.0.0 ACTIVE", " REFUSED", "0.9.0 OVERLAID");

        Files.delete(own.resolve("spread.jar"));
        plugins.look();
        assertThat(running()).containsExactly("0.9.0");
    }

    @Test
    void theShippedOneComesBackAfterARestartWhenTheNodesOwnIsRefused() throws Exception {
        write(shipped.resolve("spread.jar"), TestJars.jar("1.0.0"));
        write(own.resolve("spread.jar"), TestJars.jar("2.0.0", Map.of(PluginHeaders.SPI, "[2.0,3)")));
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");

        plugins = installer();
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(states()).containsExactly("1.0.0 ACTIVE", "2.0.0 REFUSED");
    }

    @Test
    void theNodesOwnStaysWithoutItsFileWhileTheShippedOneDoesNotTakeOver() throws Exception {
        worker = new ScriptedWorker();
        Map<String, String> executor = Map.of(JarReader.HEADER, "executor;name=process");
        write(shipped.resolve("process.jar"), TestJars.jar("1.0.0", executor));
        write(own.resolve("process.jar"), TestJars.jar("1.0.1", executor));
        plugins.look();
        assertThat(running()).containsExactly("1.0.1");

        worker.refusals.add("the engine does not answer");
        Files.delete(own.resolve("process.jar"));
        plugins.look();
        write(own.resolve("other.jar"), TestJars.jar("3.0.0", Map.of(Constants.BUNDLE_SYMBOLICNAME, "test.other")));
        plugins.look();
        assertThat(running()).containsExactlyInAnyOrder("1.0.1", "3.0.0");
        assertThat(plugins.table().toString()).contains("the engine does not answer");

        plugins = installer();
        plugins.look();
        assertThat(running()).containsExactlyInAnyOrder("1.0.0", "3.0.0");
    }

    @Test
    void aJarOverwrittenByOneOfAnotherNameIsGone() throws Exception {
        write(own.resolve("x.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        write(own.resolve("x.jar"), TestJars.jar("2.0.0", Map.of(Constants.BUNDLE_SYMBOLICNAME, "test.other")));
        plugins.look();
        assertThat(running()).containsExactly("2.0.0");
        assertThat(states()).containsExactly("2.0.0 ACTIVE");
    }

    @Test
    void whatAPluginDeclaresIsKnownAfterARestart() throws Exception {
        write(own.resolve("process.jar"), TestJars.jar("1.0.0", Map.of(JarReader.HEADER, "executor;name=process")));
        plugins.look();
        plugins = installer();
        plugins.look();
        PluginHeaders declared = plugins.active("test.spread").orElseThrow().declared();
        assertThat(declared.executor()).isEqualTo("process");
        assertThat(declared.handleVersions()).containsExactly(1);
    }

    @Test
    void aPluginThatThrowsWhenItStartsIsRefusedAndTheFormerOneRunsAgain() throws Exception {
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0", Map.of(JarReader.HEADER, "executor;name=process")));
        plugins.look();
        write(own.resolve("spread.jar"), TestJars.withClass(Activators.Throwing.class, TestJars.jar("1.0.1", Map.of(
                JarReader.HEADER, "executor;name=process", Constants.BUNDLE_ACTIVATOR,
                Activators.Throwing.class.getName(), Constants.IMPORT_PACKAGE, "org.osgi.framework"))));
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(plugins.table().toString()).contains("it does not start").contains("AssertionError: broken")
                .contains("REFUSED");
    }

    @Test
    void aFileThatCannotBeLookedAtDoesNotHideTheOthers() throws Exception {
        Files.createSymbolicLink(own.resolve("a.jar"), own.resolve("a.jar"));
        write(own.resolve("spread.jar"), TestJars.jar("1.0.0"));
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(states()).contains("1.0.0 ACTIVE", " REFUSED");
    }

    @Test
    void aJarThatDoesNotFitIsRefusedBeforeAnythingIsTouched() throws Exception {
        worker = new ScriptedWorker();
        worker.objection = "it recovers handles of version 1, and task x has one of version 2";
        Map<String, String> executor = Map.of(JarReader.HEADER, "executor;name=process");
        write(shipped.resolve("process.jar"), TestJars.jar("1.0.0", Map.of()));
        plugins.look();
        for (Map<String, String> headers : List.of(
                Map.of(PluginHeaders.SPI, "[2.0,3)"), Map.of(PluginHeaders.SPI, "nothing"), executor,
                Map.of(JarReader.HEADER, "executor;name=process", PluginHeaders.HANDLE_VERSIONS, "1;2"),
                Map.of(JarReader.HEADER, "executor;name=process", PluginHeaders.EXECUTOR, "../x"))) {
            write(own.resolve("process.jar"), TestJars.jar("1.0.1", headers));
            plugins.look();
            assertThat(running()).containsExactly("1.0.0");
        }
        assertThat(worker.events).isEmpty();
        write(own.resolve("process.jar"), TestJars.jar("1.0.1", Map.of(PluginHeaders.SPI, "[2.0,3)")));
        plugins.look();
        assertThat(plugins.table().toString()).contains("requires version [2.0.0,3.0.0) of the plugin SPI, and this"
                + " node has 1.2.0");
        write(own.resolve("process.jar"), TestJars.jar("1.0.1", executor));
        plugins.look();
        assertThat(plugins.table().toString()).contains("task x has one of version 2");
    }

    @Test
    void anExecutorIsHandedOverByTheWorker() throws Exception {
        worker = new ScriptedWorker();
        Map<String, String> executor = Map.of(JarReader.HEADER, "executor;name=process");
        write(own.resolve("process.jar"), TestJars.jar("1.0.0", executor));
        plugins.look();
        write(own.resolve("process.jar"), TestJars.jar("1.0.1", executor));
        plugins.look();
        assertThat(running()).containsExactly("1.0.1");
        assertThat(worker.events).containsExactly(
                "begin process [] -> A", "take over A", "close", "begin process [A] -> B", "take over B", "close");
    }

    @Test
    void anExecutorThatDoesNotTakeOverIsRefusedAndTheFormerOneTakesOverAgain() throws Exception {
        worker = new ScriptedWorker();
        Map<String, String> executor = Map.of(JarReader.HEADER, "executor;name=process");
        write(own.resolve("process.jar"), TestJars.jar("1.0.0", executor));
        plugins.look();
        worker.refusals.add("it does not find the workload of task x");
        write(own.resolve("process.jar"), TestJars.jar("1.0.1", executor));
        plugins.look();
        assertThat(running()).containsExactly("1.0.0");
        assertThat(plugins.table().toString()).contains("REFUSED").contains("it does not find the workload of task x");
        assertThat(worker.events).endsWith("begin process [A] -> B", "take over B", "take over A", "close");
    }
}
