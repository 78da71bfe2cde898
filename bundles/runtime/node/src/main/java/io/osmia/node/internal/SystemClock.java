package io.osmia.node.internal;

import io.osmia.roles.Clock;
import java.time.Instant;
import org.osgi.service.component.annotations.Component;

/** The system clock. */
@Component(service = Clock.class)
public final class SystemClock implements Clock {

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public Clock steady() {
        Instant start = Instant.now();
        long begun = System.nanoTime();
        return () -> start.plusNanos(System.nanoTime() - begun);
    }
}
