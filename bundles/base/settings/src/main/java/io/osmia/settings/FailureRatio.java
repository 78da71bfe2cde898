package io.osmia.settings;

/** The meaning of {@code max_failure_ratio}, for updates, canaries and the observation of a deployment (rule 3.6.6). */
public final class FailureRatio {

    private FailureRatio() {}

    public static boolean isExceeded(float ratio, long failedSlots, long slots) {
        return (float) failedSlots / Math.max(1, slots) > ratio;
    }
}
