package io.osmia.settings;

import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Service;

/** The priority of a service (rule 4.7.1). */
public final class Priority {

    public static final int HIGHEST = 1_000_000_000;

    static final ValueType<Integer> TYPE = ValueType.of("N", Priority::parse);

    private static final String ADVICE = "give a whole number from -" + HIGHEST + " to " + HIGHEST;

    private Priority() {}

    /** 0 without the label, and for a malformed one that was stored before it had a meaning. */
    public static int of(Annotations service) {
        String text = service.getLabelsOrDefault(ServiceSettings.PRIORITY.key(), "");
        try {
            return text.isEmpty() ? 0 : parse(text);
        } catch (IllegalArgumentException malformed) {
            return 0;
        }
    }

    public static int of(Service service) {
        return of(service.getSpec().getAnnotations());
    }

    private static int parse(String text) {
        try {
            int priority = Integer.parseInt(text);
            if (priority < -HIGHEST || priority > HIGHEST) {
                throw new IllegalArgumentException(ADVICE);
            }
            return priority;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(ADVICE, e);
        }
    }
}
