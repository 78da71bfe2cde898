package io.osmia.simulation;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The latest events of a run, for failure reports. They are formatted only when read, since most runs pass. */
final class History {

    private static final int LINES = 5_000;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private final Supplier<Instant> now;
    private final ArrayDeque<Event> events = new ArrayDeque<>();

    private record Event(Instant at, String text, Object... parts) {

        @Override
        public String toString() {
            return TIME.format(at) + " " + text.formatted(parts);
        }
    }

    History(Supplier<Instant> now) {
        this.now = now;
    }

    /** @param parts arguments of the text; they must be immutable */
    void add(String text, Object... parts) {
        if (events.size() == LINES) {
            events.removeFirst();
        }
        events.add(new Event(now.get(), text, parts));
    }

    @Override
    public String toString() {
        return events.stream().map(Event::toString).collect(Collectors.joining("\n"));
    }
}
