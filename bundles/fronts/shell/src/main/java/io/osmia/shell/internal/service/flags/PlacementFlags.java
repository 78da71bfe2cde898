package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Numbers;
import io.osmia.client.text.Pairs;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.PlacementPreference;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for placement. */
@Heading(ServiceSettings.PLACEMENT)
public final class PlacementFlags {

    private static final String EXAMPLE = "spread=node.labels.zone";
    private static final Pattern LABEL = Pattern.compile("(?i)(node|engine)\\.labels\\..+");

    @Option(names = "--replicas-max-per-node", paramLabel = "N", description = "Maximum number of replicas per node. 0: no limit.")
    private @Nullable String maxReplicas;

    void mergeInto(ServiceSpec.Builder spec) {
        if (maxReplicas != null) {
            spec.getTaskBuilder()
                    .getPlacementBuilder()
                    .setMaxReplicas(Numbers.count("--replicas-max-per-node", maxReplicas));
        }
    }

    /** Parses {@code spread=node.labels.zone}. */
    static PlacementPreference preference(String text) {
        Pair pair = Pairs.parse(text, "placement preference", EXAMPLE);
        if (!pair.key().equals("spread") || !LABEL.matcher(pair.value()).matches()) {
            throw new IllegalArgumentException("malformed placement preference '" + text + "', write it as " + EXAMPLE
                    + " or spread=engine.labels.zone");
        }
        PlacementPreference.Builder preference = PlacementPreference.newBuilder();
        preference.getSpreadBuilder().setSpreadDescriptor(pair.value());
        return preference.build();
    }

    public static String text(PlacementPreference preference) {
        return "spread=" + preference.getSpread().getSpreadDescriptor();
    }
}
