package io.osmia.settings;

import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;

/**
 * The labels of canary and blue-green updates (rule 3.16). An invalid value, stored before it had a meaning,
 * counts as absent.
 */
public final class StagingLabels {

    public static final String BLUE_GREEN = "blue-green";

    /** The value of {@link ServiceSettings#PROMOTE}. */
    public static final String NOW = "now";

    private StagingLabels() {}

    /** Whether updates of the service wait for a promotion. */
    public static boolean isStaged(ServiceSpec spec) {
        return (spec.hasReplicated() || spec.hasGlobal()) && (isBlueGreen(spec) || canaries(spec) > 0);
    }

    public static boolean isBlueGreen(ServiceSpec spec) {
        return ServiceSettings.ORDER.find(spec).filter(BLUE_GREEN::equals).isPresent();
    }

    /** For the annotations of a service, which its tasks have too. */
    public static boolean isBlueGreen(Annotations service) {
        return BLUE_GREEN.equals(service.getLabelsMap().get(ServiceSettings.ORDER.key()));
    }

    /** 0 without the label. */
    public static int canaries(ServiceSpec spec) {
        return ServiceSettings.CANARY.find(spec).orElse(0);
    }

    /** Whether all new tasks run, and the update has neither paused nor been promoted. */
    public static boolean awaitsPromotion(Service service) {
        return UpdateCodes.of(service.getUpdateStatus()) == UpdateCode.PROMOTABLE;
    }

}
