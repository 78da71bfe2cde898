package io.osmia.settings;

import io.osmia.wire.HttpRoute;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;

/** The order of updates for a service with a route that states none: it starts first, if that is safe and there is room (rule 3.6.5). */
public final class AutomaticOrder {

    /** The value of {@link ServiceSettings#ORDER}. An update config cannot say that it has no order. */
    public static final String AUTO = "auto";

    private AutomaticOrder() {}

    /** Whether the order of the service's updates is left to the cluster. */
    public static boolean applies(ServiceSpec spec) {
        return ServiceSettings.ORDER.find(spec).map(AUTO::equals).orElseGet(() -> !spec.hasUpdate() && hasRoute(spec));
    }

    /** Whether that order is start-first. Files on a network volume may have only one writer too. */
    public static boolean startsFirst(ServiceSpec spec) {
        return applies(spec) && !MinRunning.hasClusterVolume(spec)
                && !NodeLossPolicy.of(spec).equals(NodeLossPolicy.KEEP)
                && (VolumeWriters.areSeveral(spec) || VolumePolicy.of(spec, List::of).dataMounts(spec).isEmpty());
    }

    /** Call it when a spec gets an update config for which the user has stated no order. */
    public static void keep(ServiceSpec.Builder spec) {
        ServiceSpec withoutConfig = spec.clone().clearUpdate().build();
        if (!ServiceSettings.ORDER.isSet(withoutConfig) && startsFirst(withoutConfig)) {
            ServiceSettings.ORDER.set(spec, AUTO);
        }
    }

    /** Whether a file has to state stop-first to get that order. */
    public static boolean isOverridden(ServiceSpec spec) {
        return spec.hasUpdate() && !ServiceSettings.ORDER.isSet(spec)
                && startsFirst(spec.toBuilder().clearUpdate().build());
    }

    private static boolean hasRoute(ServiceSpec spec) {
        return (spec.hasReplicated() || spec.hasGlobal())
                && !spec.getAnnotations().getLabelsOrDefault(HttpRoute.LABEL, "").isEmpty();
    }
}
