package io.osmia.addon.images;

import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.ControllerContext;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/** The passes of one run of the controller. The caller has the thread and the clocks. */
public final class ImagePasses {
    private static final int IDLE_SECONDS = 30;
    private static final int UPDATING_SECONDS = 2;

    private final ControllerContext context;
    private final int seconds;
    private final InstantSource clock;
    private final TagChecks checks;

    /** @param seconds between two checks of a tag */
    public ImagePasses(ControllerContext context, int seconds, InstantSource clock, LongSupplier nanoTime) {
        this.context = context;
        this.seconds = seconds;
        this.clock = clock;
        this.checks = new TagChecks(Duration.ofSeconds(seconds), false, nanoTime);
    }

    /** Makes one pass, reports its problems, and returns the pause before the next. */
    public Duration next() {
        ImagePass pass = new ImagePass(context.client().linearizable().retryingFor(OsmiaClient.RETRY_TIME), clock);
        context.report(pass.run(checks));
        return Duration.ofSeconds(Math.min(seconds, pass.isUpdating() ? UPDATING_SECONDS : IDLE_SECONDS));
    }
}
