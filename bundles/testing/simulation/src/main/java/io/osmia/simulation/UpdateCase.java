package io.osmia.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * One update with two events, which {@link UpdateRun} plays.
 *
 * @param moment when the first event happens
 * @param gap the time until the second event
 */
record UpdateCase(Shape shape, Order order, Version version, Event first, Event second, Moment moment, Gap gap) {

    enum Shape {
        ONE_REPLICA(1, "replicas=1"),
        THREE_REPLICAS(3, "replicas=3"),
        GLOBAL(3, "global"),
        CANARY(3, "replicas=3", "canary=1", "promote-after=2s"),
        VOLUME(1, "replicas=1", "local-volume=data"),
        VOLUME_FOR_EACH_SLOT(3, "replicas=3", "local-volume=data-{{.Task.Slot}}");

        final int slots;
        @SuppressWarnings("ImmutableEnumChecker") // made by List.of
        final List<String> settings;

        Shape(int slots, String... settings) {
            this.slots = slots;
            this.settings = List.of(settings);
        }

        boolean hasVolume() {
            return this == VOLUME || this == VOLUME_FOR_EACH_SLOT;
        }
    }

    enum Order {
        STOP_FIRST, START_FIRST
    }

    /** The new version, as its {@link Program}, with the failure action of the service. */
    enum Version {
        GOOD("steady", "pause"),
        BROKEN("broken", "pause"),
        BROKEN_WITH_ROLLBACK("broken", "rollback"),
        WITHOUT_IMAGE("missing", "pause");

        final String program;
        final String failureAction;

        Version(String program, String failureAction) {
            this.program = program;
            this.failureAction = failureAction;
        }
    }

    enum Event {
        OLD_TASK_CRASHES, NEW_TASK_CRASHES, DRAIN, REBOOT, NEW_LEADER, RESTART_OF_SLOT, SCALE_UP, SCALE_DOWN,
        GOOD_UPDATE, BROKEN_UPDATE
    }

    /** How far the first task of the new version has come on its machine. */
    enum Moment {
        PREPARING,
        /** Or its image was found to be missing. */
        STARTING,
        /** A second ago it became healthy, or failed. */
        DECIDED
    }

    enum Gap {
        /** The cluster has begun to answer the first event. */
        SHORT(Duration.ofMillis(200)),
        /** A task that the first event has stopped is replaced. */
        LONG(Duration.ofSeconds(6));

        final Duration time;

        Gap(Duration time) {
            this.time = time;
        }
    }

    /** For each pair of events that is possible with this service and version, its cases at all times. */
    static List<List<UpdateCase>> byPairOfEvents(Shape shape, Order order, Version version) {
        List<List<UpdateCase>> pairs = new ArrayList<>();
        for (Event first : Event.values()) {
            for (Event second : Event.values()) {
                List<UpdateCase> times = new ArrayList<>();
                for (Moment moment : Moment.values()) {
                    for (Gap gap : Gap.values()) {
                        times.add(new UpdateCase(shape, order, version, first, second, moment, gap));
                    }
                }
                pairs.add(times.stream().filter(UpdateCase::isPossible).toList());
            }
        }
        return pairs.stream().filter(times -> !times.isEmpty()).toList();
    }

    /** Leaves out the crash of a new task that cannot run yet, and the commands that the API refuses. */
    private boolean isPossible() {
        if (second == Event.NEW_TASK_CRASHES && version != Version.GOOD && first != Event.GOOD_UPDATE) {
            return false;
        }
        if (first == Event.NEW_TASK_CRASHES && (version != Version.GOOD || moment != Moment.DECIDED)) {
            return false;
        }
        boolean scales = has(Event.SCALE_UP) || has(Event.SCALE_DOWN);
        return switch (shape) {
            case GLOBAL -> !scales && !has(Event.RESTART_OF_SLOT);
            case VOLUME -> !scales;
            case ONE_REPLICA -> !has(Event.SCALE_DOWN) || first == Event.SCALE_UP;
            case THREE_REPLICAS, CANARY, VOLUME_FOR_EACH_SLOT -> true;
        };
    }

    boolean has(Event event) {
        return first == event || second == event;
    }

    /** The writer of a volume stops first, whatever the order. */
    boolean stopsFirst() {
        return order == Order.STOP_FIRST || shape.hasVolume();
    }

    /** The same in each run, and when other cases are added. */
    long seed() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        return shape + "," + order + "," + version + "," + first + "," + second + "," + moment + "," + gap;
    }
}
