package io.osmia.plugins.internal.controllers;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginCode;
import io.osmia.roles.PluginConfiguration;
import io.osmia.text.ErrorText;
import io.osmia.text.TextFile;
import io.osmia.transport.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One controller during one leadership: its thread, its client and its problems. */
final class ControllerRun implements ControllerContext {

    private static final Logger LOG = LoggerFactory.getLogger(ControllerRun.class);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

    /** After so long a time without a failure, the controller counts as working again. */
    private static final Duration STEADY = Duration.ofMinutes(1);

    private final InstalledPlugin<Controller> plugin;
    private final ControllerAccess access;
    private final ManagedChannel channel;
    private final ProblemReports reports;
    private final PluginConfiguration configuration;
    private final Thread thread;

    /** A flag besides the interrupt, which the controller may clear. */
    private volatile boolean over;
    private volatile String failure = "";
    private volatile long steadyAt = System.nanoTime();

    ControllerRun(InstalledPlugin<Controller> plugin, ControllerAccess access, ProblemReports reports,
            PluginConfiguration configuration) {
        this.plugin = plugin;
        this.access = access;
        this.channel = access.open();
        this.reports = reports;
        this.configuration = configuration;
        thread = Thread.ofPlatform().daemon().name("controller-" + plugin.name()).start(this::run);
    }

    private void run() {
        for (int failures = 1; !over; failures++) {
            Optional<Throwable> thrown = PluginCode.failureOf(() -> plugin.plugin().run(this));
            if (thrown.isEmpty()) {
                failure = "";
                return;
            }
            failures = failure().isEmpty() ? 1 : failures;
            pause(thrown.get(), Backoff.doubling(Duration.ofSeconds(1), failures, LONGEST_PAUSE));
        }
    }

    private void pause(Throwable cause, Duration pause) {
        Thread.interrupted();
        if (over) {
            return;
        }
        steadyAt = System.nanoTime() + pause.plus(STEADY).toNanos();
        failure = ErrorText.shortened(
                "controller " + plugin.label() + " failed: " + configuration.withoutSecrets(cause.toString()));
        LOG.warn("controller {} has failed, and starts again in {} s: {}", plugin.label(), pause.toSeconds(),
                configuration.withoutSecrets(Throwables.getStackTraceAsString(cause)));
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The recent failure; empty while it works. */
    String failure() {
        return System.nanoTime() - steadyAt < 0 ? failure : "";
    }

    InstalledPlugin<Controller> plugin() {
        return plugin;
    }

    @Override
    public OsmiaClient client() {
        return OsmiaClient.over(channel);
    }

    @Override
    public StackPlan plan(StackRequest request) {
        return access.plan(client(), request);
    }

    @Override
    public Optional<String> checksum(StackRequest request) {
        return access.planner().checksum(client(), request);
    }

    @Override
    public Map<String, String> variables(String text, Consumer<String> warnings) {
        return access.planner().variables(text, warnings);
    }

    @Override
    public Optional<String> secret(String name) {
        return access.secret(name).map(ByteString::toStringUtf8);
    }

    @Override
    public Optional<String> secretText(String name, Consumer<String> warnings) {
        return access.secret(name).map(data -> {
            try {
                return TextFile.text(data.toByteArray());
            } catch (IOException e) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        });
    }

    @Override
    public void report(Collection<Problem> problems) {
        if (!over) {
            reports.report(source(), List.copyOf(problems));
        }
    }

    String source() {
        return "controller-" + plugin.name();
    }

    /** From now on the controller changes nothing, even if its thread goes on. */
    void end() {
        over = true;
        access.close();
        thread.interrupt();
    }

    boolean hasEnded(Duration wait) throws InterruptedException {
        return thread.join(wait);
    }
}
