package io.osmia.plugins.internal.follower;

import io.grpc.Status;
import io.osmia.pluginhost.PluginCode;
import io.osmia.plugins.internal.follower.NextStep.Forget;
import io.osmia.plugins.internal.follower.NextStep.Install;
import io.osmia.plugins.internal.follower.NextStep.Leave;
import io.osmia.plugins.internal.follower.NextStep.Reach;
import io.osmia.plugins.internal.follower.NextStep.Remove;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.install.ChangeRefused;
import io.osmia.plugins.internal.install.FolderChanges;
import io.osmia.plugins.internal.install.PluginInstaller;
import io.osmia.plugins.internal.install.PluginStatus;
import io.osmia.plugins.internal.install.PluginStatus.State;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.NotAPlugin;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.roles.loops.Defects;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.Plugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this node's plugins match the cluster's desired plugins, for a node that is new or missed a rollout. Failures
 * are retried after growing pauses, because each attempt may suspend an executor for a moment.
 */
public final class ClusterFollower {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterFollower.class);

    /** Interval of checks without news from the leader: an operator may have undone a local change. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final PluginInstaller plugins;
    private final FolderChanges changes;
    private final ClusterJars jars;
    private final JarSource source;
    private final Pauses pauses;
    private final LongSupplier nanos;
    // the following are guarded by this
    private List<DesiredPlugin> desired = List.of();
    private boolean news;
    private final Map<String, Failed> failed = new HashMap<>();

    /** Supplies the jars of desired plugins. */
    @FunctionalInterface
    public interface JarSource {

        /** Writes the jar with that digest into the file. */
        void fetch(String digest, Path into) throws ChangeRefused, IOException;
    }

    /**
     * The last failed attempt for a plugin.
     *
     * @param change id of the change that was tried
     * @param next nano time of the next attempt
     */
    private record Failed(String change, String why, int attempts, long next) {}

    /** @param nanos a monotonic clock, such as {@link System#nanoTime} */
    public ClusterFollower(
            PluginInstaller plugins,
            FolderChanges changes,
            ClusterJars jars,
            JarSource source,
            Pauses pauses,
            LongSupplier nanos) {
        this.plugins = plugins;
        this.changes = changes;
        this.jars = jars;
        this.source = source;
        this.pauses = pauses;
        this.nanos = nanos;
    }

    /** Sets the desired plugins. Invalid bundle names are dropped, because clients can write the stored list. */
    public synchronized void heard(List<DesiredPlugin> wanted) {
        desired = wanted.stream().filter(one -> JarReader.isSymbolicName(one.getSymbolicName())).toList();
        long now = nanos.getAsLong(); // Retries at once: the failures may have been due to the missing connection.
        failed.replaceAll((name, last) -> new Failed(last.change(), last.why(), last.attempts(), now));
        news = true;
        notifyAll();
    }

    private synchronized List<DesiredPlugin> desired() {
        return desired;
    }

    /** Follows the cluster until the thread is interrupted. */
    public void run() throws InterruptedException {
        while (true) {
            PluginCode.failureOf(this::follow).ifPresent(e -> {
                Defects.recurs("the cluster's plugins cannot be installed", POLL_INTERVAL);
                LOG.error("plugins: cannot install the cluster's desired plugins, trying again", e);
            });
            awaitNews();
        }
    }

    private synchronized void awaitNews() throws InterruptedException {
        while (!news && desired.isEmpty()) {
            wait();
        }
        if (!news) {
            TimeUnit.NANOSECONDS.timedWait(this, POLL_INTERVAL.toNanos());
        }
        news = false;
    }

    /** Makes the changes that are due. */
    public void follow() throws IOException {
        List<DesiredPlugin> wanted = desired();
        if (!wanted.isEmpty()) {
            plugins.look();
        }
        for (DesiredPlugin one : wanted) {
            if (isDue(one)) {
                try {
                    follow(one);
                    succeeded(one);
                } catch (ChangeRefused | NotAPlugin e) {
                    failed(one, String.valueOf(e.getMessage()));
                } catch (IOException e) { // a full disk, for example; another plugin may still fit
                    failed(one, e.toString());
                }
            }
            if (hasFailed(one)) {
                Defects.recurs("the cluster's change of plugin " + one.getSymbolicName() + " fails here",
                        POLL_INTERVAL);
            }
        }
    }

    private synchronized boolean hasFailed(DesiredPlugin wanted) {
        return failed.containsKey(wanted.getSymbolicName());
    }

    private synchronized boolean isDue(DesiredPlugin wanted) {
        @Nullable Failed last = failed.get(wanted.getSymbolicName());
        return last == null || !last.change().equals(wanted.getChange()) || nanos.getAsLong() - last.next() >= 0;
    }

    private synchronized void succeeded(DesiredPlugin wanted) {
        failed.remove(wanted.getSymbolicName());
    }

    private synchronized void failed(DesiredPlugin wanted, String why) {
        @Nullable Failed last = failed.get(wanted.getSymbolicName());
        int attempts = last != null && last.change().equals(wanted.getChange()) ? last.attempts() + 1 : 1;
        Duration pause = pauses.after(attempts, Status.OK);
        failed.put(wanted.getSymbolicName(),
                new Failed(wanted.getChange(), why, attempts, nanos.getAsLong() + pause.toNanos()));
        LOG.warn("plugins: cannot apply the cluster's change of plugin {} {} on this node, trying again in {} s: {}",
                wanted.getName(), wanted.getVersion(), pause.toSeconds(), why);
    }

    private void follow(DesiredPlugin wanted) throws ChangeRefused, IOException, NotAPlugin {
        if (next(wanted) instanceof Install) {
            Path jar = changes.incoming();
            try {
                source.fetch(wanted.getDigest(), jar);
                step(wanted, jar);
            } finally {
                Files.deleteIfExists(jar);
            }
        }
        step(wanted, Path.of(""));
    }

    /** Takes the next step for a plugin, holding the installer's lock. */
    private void step(DesiredPlugin wanted, Path jar) throws ChangeRefused, IOException, NotAPlugin {
        plugins.lock();
        try {
            switch (next(wanted)) {
                case Install() -> {
                    if (!jar.toString().isEmpty()) {
                        changes.install(jar, plugins.active(wanted.getSymbolicName()).isPresent(),
                                wanted.getNeedsTrial() ? TrialReport.of(false, true) : TrialReport.untried());
                    }
                }
                case Reach() -> reached(wanted);
                case Remove() -> {
                    changes.remove(wanted.getSymbolicName(), TrialReport.untried(), false);
                    jars.forget(wanted.getSymbolicName());
                }
                case Forget() -> jars.forget(wanted.getSymbolicName());
                case Leave(String why) -> LOG.debug("plugins: {} stays as it is: {}", wanted.getName(), why);
            }
        } finally {
            plugins.unlock();
        }
    }

    private void reached(DesiredPlugin wanted) throws IOException, NotAPlugin {
        boolean known = jars.of(wanted.getSymbolicName())
                .filter(reached -> reached.id().equals(wanted.getChange()))
                .isPresent();
        Optional<PluginJar> active = plugins.active(wanted.getSymbolicName());
        if (!known && active.isPresent()) {
            jars.keep(wanted, active.get());
        }
    }

    private NextStep next(DesiredPlugin wanted) {
        String name = wanted.getSymbolicName();
        return NextStep.of(
                wanted, digest(name, line -> line.state() == State.ACTIVE),
                digest(name, line -> line.jar().filter(jar -> !jar.shipped()).isPresent()), jars.of(name));
    }

    private Optional<String> digest(String symbolicName, Predicate<PluginStatus> which) {
        return plugins.table().stream()
                .filter(which)
                .flatMap(line -> line.jar().stream())
                .filter(jar -> jar.symbolicName().equals(symbolicName))
                .map(PluginJar::digest)
                .findFirst();
    }

    /** The desired plugins that this node does not match, each with the reason. */
    public List<Plugin> differences() {
        List<Plugin> differences = new ArrayList<>();
        for (DesiredPlugin wanted : desired()) {
            switch (next(wanted)) {
                case Install() -> differences.add(line(wanted, "wanted", attempt(wanted)));
                case Leave(String why) -> differences.add(line(wanted, "wanted", why));
                case Remove() -> differences.add(line(wanted, "unwanted", attempt(wanted)));
                case Reach() -> {}
                case Forget() -> {}
            }
        }
        return differences;
    }

    private static Plugin line(DesiredPlugin wanted, String state, String why) {
        return Plugin.newBuilder()
                .setName(wanted.getName())
                .setKind(wanted.getKind())
                .setVersion(wanted.getVersion())
                .setState(state)
                .setMessage(why)
                .setSymbolicName(wanted.getSymbolicName())
                .setDigest(wanted.getDigest())
                .build();
    }

    private synchronized String attempt(DesiredPlugin wanted) {
        @Nullable Failed last = failed.get(wanted.getSymbolicName());
        return last == null ? "the change is pending" : last.why() + "; it is tried again";
    }
}
