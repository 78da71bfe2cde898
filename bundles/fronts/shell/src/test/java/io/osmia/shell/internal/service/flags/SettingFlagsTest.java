package io.osmia.shell.internal.service.flags;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.Modes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.settings.SettingsTable;
import io.osmia.settings.ValueType;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class SettingFlagsTest {

    private static final Setting<String> COLOUR =
            Setting.label("Looks", "osmia.colour", ValueType.oneOf("red", "green"))
                    .flag("--colour").byDefault("red").modes(Modes.REPLICATED)
                    .describe("Paints the tasks.", "green");

    private final SettingsTable table = new SettingsTable(
            Stream.concat(ServiceSettings.TABLE.settings().stream(), Stream.of(COLOUR)).toList());
    private final SettingFlags flags = new SettingFlags(table);
    private final CommandLine command = new CommandLine(CommandSpec.create()).addMixin("settings", flags);
    private final ServiceSpec.Builder spec = ServiceSpec.newBuilder();

    private ServiceSpec given(String... words) {
        command.parseArgs(words);
        flags.mergeInto(spec);
        return spec.build();
    }

    @Test
    void oneDeclarationGivesFlagHelpCompletionAndChecks() {
        spec.getReplicatedBuilder();
        assertThat(COLOUR.of(given())).isEqualTo("red");
        assertThat(COLOUR.of(given("--colour", "green"))).isEqualTo("green");
        assertThat(table.problem(spec.build())).isEmpty();
        assertThat(command.getUsageMessage())
                .containsIgnoringWhitespaces("--colour=red|green Paints the tasks. Default: red.");
        assertThat(command.getCommandSpec().findOption("--colour").completionCandidates()).containsExactly("red",
                "green");

        assertThat(table.problem(given("--colour", "blue"))).contains("label osmia.colour='blue': use red or green");
        spec.getGlobalBuilder();
        assertThat(table.problem(given("--colour", "red")).orElseThrow()).contains("only a replicated service");
        spec.getAnnotationsBuilder().putLabels("osmia.color", "red");
        assertThat(table.unknown(spec.build()).getFirst().text()).endsWith("did you mean 'osmia.colour'?");
    }

    @Test
    void flagsSetAndRemoveLabels() {
        given("--depends-on", "a", "--depends-on", "b", "--schedule", "@daily", "--schedule-suspended", "--shm-size",
                "1.5k",
                "--privileged");
        assertThat(spec.getAnnotations().getLabelsMap())
                .isEqualTo(Map.of("osmia.depends-on", "a,b", "osmia.schedule", "@daily", "osmia.schedule.suspended",
                        "true"));
        assertThat(spec.getTask().getContainer().getLabelsMap())
                .isEqualTo(Map.of("osmia.shm-size", "1536", "osmia.privileged", "true"));

        given("--depends-on", "", "--schedule", "", "--shm-size", "0", "--privileged=false", "--pid", "private");
        assertThat(spec.getAnnotations().getLabelsMap()).isEmpty();
        assertThat(spec.getTask().getContainer().getLabelsMap()).isEmpty();
    }

    @Test
    void aStoredNearMissOnlyGetsAWarning() {
        spec.getAnnotationsBuilder().putLabels("osmia.update.canry", "1");
        List<String> warnings = new ArrayList<>();

        flags.checkLabels(spec.build(), spec.build(), warnings::add);

        assertThat(warnings).singleElement().asString().contains("osmia.update.canary");
    }
}
