package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.embed.flags.UsageException;
import io.osmia.settings.node.NodeSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The arguments of {@code osmia node}. */
class NodeCommandLineTest {

    private static NodeCommandLine parse(String... args) throws UsageException {
        return Keys.parse(List.of(args), Map.of());
    }

    private static void refuses(String message, String... args) {
        assertThatThrownBy(() -> parse(args)).isInstanceOf(UsageException.class).hasMessage(message);
    }

    @Test
    void withoutWordsHelpIsWanted() throws UsageException {
        assertThat(parse().help()).isTrue();
    }

    @Test
    void theImageStartsANode() throws IOException, UsageException {
        String dockerfile = Files.readString(Path.of("src/main/oci/Dockerfile"));
        String[] words = dockerfile.substring(dockerfile.indexOf("CMD [") + 5, dockerfile.lastIndexOf(']'))
                .replace("\"", "").split(", ");
        assertThat(words[0]).isEqualTo("node");
        assertThat(parse(Arrays.copyOfRange(words, 1, words.length)).help()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h"})
    void helpIsWantedAmongOtherFlagsToo(String help) throws UsageException {
        assertThat(parse("--state-dir", "/s", help).help()).isTrue();
        assertThat(parse("--state-dir", "/s").help()).isFalse();
    }

    @Test
    void onlyWhatWasGivenIsSet() throws UsageException {
        assertThat(Keys.of(parse("--state-dir", "/s"))).isEqualTo(Map.of("osmia.state.dir", "/s"));
    }

    @Test
    void aValueFollowsOrStandsBehindAnEqualsSign() throws UsageException {
        Map<String, String> expected = Map.of("osmia.hostname", "a=b", "osmia.listen.remote", "[::1]:0");

        assertThat(Keys.of(parse("--hostname", "a=b", "--listen-remote-api", "[::1]:0"))).isEqualTo(expected);
        assertThat(Keys.of(parse("--hostname=a=b", "--listen-remote-api=[::1]:0"))).isEqualTo(expected);
    }

    @Test
    void theLastOfSeveralCounts() throws UsageException {
        assertThat(parse("--hostname", "a", "--hostname", "b").values()).containsEntry(NodeSetting.HOSTNAME, "b");
    }

    @Test
    void aSwitchNeedsNoValueAndTakesTrueAndFalse() throws UsageException {
        assertThat(Keys.of(parse("--allow-host-processes", "--stop-tasks-on-exit")))
                .isEqualTo(Map.of("osmia.process.enabled", "true", "osmia.stop.tasks", "true"));
        assertThat(Keys.of(parse("--allow-host-processes=false")))
                .isEqualTo(Map.of("osmia.process.enabled", "false"));
        refuses("--allow-host-processes must be true or false, not 'yes'", "--allow-host-processes=yes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--engine-addr", "--external-ca=x", "--listen-debug"})
    void whatComesLaterIsRefusedAsSuch(String flag) {
        refuses(flag.replaceAll("=.*", "") + " is not supported yet", flag, "value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--state", "", "--"})
    void anythingElseIsUnknown(String word) {
        refuses("unknown flag " + word + "; 'osmia node --help' lists the flags", word);
    }

    @ParameterizedTest
    @CsvSource({"-state-dir, --state-dir", "state-dir, --state-dir", "--Hostname, --hostname"})
    void aMisspeltFlagGetsASuggestion(String word, String meant) {
        refuses("unknown flag " + word + "; did you mean '" + meant + "'? ('osmia node --help' lists the flags)", word);
    }

    @ParameterizedTest
    @MethodSource("io.osmia.settings.node.NodeSetting#flags")
    void aFlagWithoutItsValueIsRefused(NodeSetting flag) throws UsageException {
        if (flag.takesArgument()) {
            refuses(flag.flag() + " needs a value", flag.flag());
        } else {
            assertThat(parse(flag.flag()).values()).containsEntry(flag, "true");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--state-dir", "--listen-control-api", "--hostname"})
    void anEmptyValueIsNone(String flag) {
        refuses(flag + " needs a value", flag, " ");
        refuses(flag + " needs a value", flag + "=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"4242", "host", "host:", "host:65536", "host:http", "a host:1", "::1:x", "host:-1", ""})
    void anAddressIsHostAndPort(String address) {
        refuses("--listen-remote-api takes HOST:PORT, not '" + address + "'", "--listen-remote-api=" + address);
        refuses("--advertise-remote-api takes HOST:PORT, not '" + address + "'", "--advertise-remote-api=" + address);
        refuses("--listen-raft-api takes HOST:PORT, not '" + address + "'", "--listen-raft-api=" + address);
        refuses("--advertise-raft-api takes HOST:PORT, not '" + address + "'", "--advertise-raft-api=" + address);
        refuses("--join-addr takes HOST:PORT, not '" + address + "'", "--join-addr=" + address);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0:4242", ":4242", "host:0", "[::]:65535"})
    void addressesOfAllKindsAreTaken(String address) throws UsageException {
        assertThat(Keys.of(parse("--listen-remote-api", address)))
                .isEqualTo(Map.of("osmia.listen.remote", address));
    }

    @Test
    void metricsAreServedWhereThisIsSaid() throws UsageException {
        assertThat(Keys.of(parse("--listen-metrics", ":9090"))).isEqualTo(Map.of("osmia.metrics.listen", ":9090"));
        refuses("--listen-metrics takes HOST:PORT, not '9090'", "--listen-metrics", "9090");
    }

    @Test
    void choicesAreNamed() throws UsageException {
        refuses("--availability must be one of active, pause, drain, not 'Active'", "--availability", "Active");
        refuses("--log-level must be one of error, warn, info, debug, not 'all'", "--log-level=all");
        assertThat(Keys.of(parse("--availability", "drain", "--log-level=debug")))
                .isEqualTo(Map.of("osmia.availability", "drain", "osmia.log.level", "debug"));
    }

    @Test
    void noTwoFlagsSetTheSameKey() {
        assertThat(Arrays.stream(NodeSetting.values()).map(NodeSetting::key)).doesNotHaveDuplicates();
        assertThat(NodeSetting.flags().stream().map(NodeSetting::flag)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({
        "root, /state, /var/lib/osmia",
        "root, '', /var/lib/osmia",
        "ann, /state, /state/osmia",
        "ann, /state/../other/, /other/osmia",
        "ann, '', /home/ann/.local/state/osmia"
    })
    void theStateDirectoryHasADefault(String user, String xdg, String expected) throws UsageException {
        NodeCommandLine line = parse("--log-level", "info");

        assertThat(line.stateDir(Map.of("XDG_STATE_HOME", xdg), user, "/home/ann")).isEqualTo(Path.of(expected));
    }

    @Test
    void withoutXdgStateHomeItIsBelowTheHomeDirectory() throws UsageException {
        assertThat(parse("--log-level", "info").stateDir(Map.of(), "ann", "/home/ann"))
                .isEqualTo(Path.of("/home/ann/.local/state/osmia"));
    }

    @Test
    void aGivenStateDirectoryIsTakenFromTheWorkingDirectoryOn() throws UsageException {
        assertThat(parse("--state-dir", "a/../b").stateDir(Map.of("XDG_STATE_HOME", "/x"), "root", "/root"))
                .isEqualTo(Path.of("b").toAbsolutePath());
    }

    @Test
    void theShortFlagsOfSwarmdAreTaken() throws UsageException {
        assertThat(parse("-d", "/s", "-l", "debug")).isEqualTo(parse("--state-dir", "/s", "--log-level", "debug"));
    }
}
