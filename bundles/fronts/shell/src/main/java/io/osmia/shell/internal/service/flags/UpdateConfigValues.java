package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Amount;
import io.osmia.client.text.Numbers;
import io.osmia.model.GoDuration;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The values of the {@code --update-*} or {@code --rollback-*} flags; null for a flag that is not given.
 *
 * @param flags the common prefix of the flags
 * @param actions the allowed failure actions
 */
record UpdateConfigValues(
        String flags,
        Set<String> actions,
        @Nullable String parallelism,
        @Nullable String delay,
        @Nullable String onFailure,
        @Nullable String order,
        @Nullable String monitor,
        @Nullable String maxFailureRatio) {

    boolean isGiven() {
        return parallelism != null
                || delay != null
                || onFailure != null
                || order != null
                || monitor != null
                || maxFailureRatio != null;
    }

    /**
     * Applies the given values.
     *
     * @param given whether the spec had a configuration: a missing one means one task at a time, but one without parallelism
     *     means all at once (rule 12.7)
     */
    void mergeInto(UpdateConfig.Builder config, boolean given) {
        if (!given) {
            config.setParallelism(1);
        }
        if (parallelism != null) {
            config.setParallelism(Numbers.count(flags + "-parallelism", parallelism));
        }
        if (delay != null) {
            config.setDelay(GoDuration.parse(delay));
        }
        if (onFailure != null) {
            config.setFailureAction(action(onFailure));
        }
        if (order != null) {
            config.setOrder(order(order));
        }
        if (monitor != null) {
            config.setMonitor(GoDuration.parse(monitor));
        }
        if (maxFailureRatio != null) {
            config.setMaxFailureRatio(Amount.ratio(flags + "-max-failure-ratio", maxFailureRatio));
        }
    }

    private UpdateConfig.FailureAction action(String text) {
        if (!actions.contains(text)) {
            throw new IllegalArgumentException(flags + "-on-failure takes "
                    + String.join(" or ", actions.stream().sorted().toList()) + ", not '" + text + "'");
        }
        return switch (text) {
            case "rollback" -> UpdateConfig.FailureAction.ROLLBACK;
            case "continue" -> UpdateConfig.FailureAction.CONTINUE;
            default -> UpdateConfig.FailureAction.PAUSE;
        };
    }

    private UpdateConfig.UpdateOrder order(String text) {
        return switch (text) {
            case "stop-first" -> UpdateConfig.UpdateOrder.STOP_FIRST;
            case "start-first" -> UpdateConfig.UpdateOrder.START_FIRST;
            default -> throw new IllegalArgumentException(flags + "-order takes stop-first"
                    + (flags.equals("--update") ? ", start-first or blue-green" : " or start-first") + ", not '" + text
                    + "'");
        };
    }
}
