package io.osmia.node.internal;

import io.osmia.roles.LogTimings;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/** Passes the timings of raft to the bundle for metrics, which may be absent or start after the node. */
@Component(service = OptionalTimings.class)
public final class OptionalTimings implements LogTimings {

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile @Nullable LogTimings metrics;

    private LogTimings receiver() {
        return Objects.requireNonNullElse(metrics, NOBODY);
    }

    @Override
    public void committed(Duration time) {
        receiver().committed(time);
    }

    @Override
    public void snapshotTaken(Duration time) {
        receiver().snapshotTaken(time);
    }

    @Override
    public void falseAcknowledgement() {
        receiver().falseAcknowledgement();
    }
}
