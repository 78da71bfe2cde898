package io.osmia.shell.internal.service.flags;

import com.google.protobuf.Duration;
import io.osmia.client.text.Numbers;
import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the health check. */
@Heading("Health check")
final class HealthFlags {

    @Option(names = "--health-cmd", paramLabel = "COMMAND", description = "Health check command; it must exit with 0 while the task is healthy.")
    private @Nullable String command;

    @Option(names = "--health-interval", paramLabel = "TIME", description = "Time between two health checks. Default: 30s.")
    private @Nullable String interval;

    @Option(names = "--health-timeout", paramLabel = "TIME", description = "Timeout of a health check. Default: 30s.")
    private @Nullable String timeout;

    @Option(names = "--health-retries", paramLabel = "N", description = "Consecutive failed health checks that make a task unhealthy. Default: 3.")
    private @Nullable String retries;

    @Option(names = "--health-start-period", paramLabel = "TIME", description = "Start period, in which failed health checks do not count. Default: 0s.")
    private @Nullable String startPeriod;

    @Option(names = "--health-start-interval", paramLabel = "TIME", description = "Time between two health checks in the start period. Default: 5s.")
    private @Nullable String startInterval;

    @Option(names = "--no-healthcheck", description = "Disable the health check, even if the image has one.")
    private boolean none;

    void mergeInto(ServiceSpec.Builder spec) {
        boolean given = Stream.of(command, interval, timeout, retries, startPeriod, startInterval)
                .anyMatch(flag -> flag != null);
        if (none && given) {
            throw new IllegalArgumentException("--no-healthcheck and --health-* exclude each other");
        }
        if (none) {
            spec.getTaskBuilder().getContainerBuilder()
                    .setHealthcheck(HealthConfig.newBuilder().addTest("NONE"));
        } else if (given) {
            mergeInto(spec.getTaskBuilder().getContainerBuilder().getHealthcheckBuilder());
        }
    }

    private void mergeInto(HealthConfig.Builder health) {
        if (command != null) {
            health.clearTest().addTest("CMD-SHELL").addTest(command);
        } else if (health.getTestCount() == 1 && health.getTest(0).equals("NONE")) {
            health.clearTest(); // without a test, the image's check applies again
        }
        set(interval, health::setInterval);
        set(timeout, health::setTimeout);
        set(startPeriod, health::setStartPeriod);
        set(startInterval, health::setStartInterval);
        if (retries != null) {
            health.setRetries((int) Numbers.between(0, Integer.MAX_VALUE, "--health-retries", retries));
        }
    }

    private static void set(@Nullable String time, Consumer<Duration> field) {
        if (time != null) {
            field.accept(GoDuration.parse(time));
        }
    }
}
