package io.osmia.agent.internal.volumes;

import io.osmia.agent.internal.journal.TaskJournal;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.csi.DriverException;
import io.osmia.csi.StorageDrivers;
import io.osmia.roles.loops.RunningTime;
import io.osmia.transport.Backoff;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.NodeCSIInfo;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.VolumeAssignment;
import io.osmia.wire.swarmkit.VolumeAttachment;
import io.osmia.wire.swarmkit.VolumeSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster volumes that the managers have assigned to this node. Each is published again for each task, and stays
 * published until no task here uses it, even if it is unassigned (rule 9.7.8). The state is not stored: after a restart
 * the managers send the assignments again, and drivers accept repeated calls. Thread-safe.
 */
public final class NodeVolumes implements TaskVolumes, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeVolumes.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);
    /** How often an unassigned volume checks whether its last task has ended. */
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration DESCRIBE_EVERY = Duration.ofSeconds(10);
    /** How long a task waits for a volume before its status names it. */
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(10);

    private final VolumeFolders folders;
    private final StorageDrivers drivers;
    private final Runnable describe;

    /* All guarded by this, which is notified of each change. */
    private final Map<String, Entry> entries = new TreeMap<>();
    private List<NodeCSIInfo> described = List.of();
    private @Nullable VolumeUsers users;
    private Consumer<String> unpublished = id -> {};
    private boolean closed;

    /** The state of one volume; guarded by the enclosing {@link NodeVolumes}. */
    private static final class Entry {
        private VolumeAssignment volume;
        private boolean wanted;
        private String trouble = "";
        /** Tasks for which the volume has yet to be published. */
        private final Set<String> waiting = new HashSet<>();
        /** The waiting tasks at the start of the current call of the driver; that call serves only them. */
        private Set<String> served = Set.of();
        /** Tasks that were given the volume; some may have ended. */
        private final Set<String> tasks = new HashSet<>();

        Entry(VolumeAssignment volume) {
            this.volume = volume;
        }
    }

    private enum Act {
        PUBLISH,
        UNPUBLISH,
        END
    }

    /**
     * @param folder gets a subfolder for each volume
     * @param drivers the drivers of this machine; closed by the caller, after this
     * @param describe called when the drivers' description of this node has changed; must not block
     */
    public NodeVolumes(Path folder, StorageDrivers drivers, Runnable describe) {
        this.folders = new VolumeFolders(folder, drivers);
        this.drivers = drivers;
        this.describe = describe;
    }

    /** Starts to poll for storage drivers. */
    public void start() {
        Thread.ofVirtual().name("volume-drivers").start(this::lookForDrivers);
    }

    @Override
    public synchronized void within(VolumeUsers agent) {
        users = agent;
    }

    @Override
    public synchronized void report(Consumer<String> listener) {
        unpublished = listener;
    }

    @Override
    public synchronized void assign(Collection<AssignmentChange> changes, boolean complete) {
        Set<String> named = new HashSet<>();
        for (AssignmentChange change : changes) {
            if (change.getAssignment().hasVolume()) {
                VolumeAssignment volume = change.getAssignment().getVolume();
                named.add(volume.getId());
                assign(volume, change.getAction() == AssignmentAction.UPDATE);
            }
        }
        if (complete) {
            entries.forEach((id, entry) -> entry.wanted &= named.contains(id));
        }
        notifyAll();
    }

    private void assign(VolumeAssignment volume, boolean wanted) {
        if (!TaskJournal.holds(volume.getId())) {
            LOG.error("the manager assigned a volume whose id {} is not a valid file name; this node ignores it",
                    volume.getId());
            return;
        }
        Entry entry = entries.get(volume.getId());
        if (entry == null) {
            Entry added = new Entry(volume);
            entries.put(volume.getId(), added);
            // A mount that hangs blocks in the kernel, where a virtual thread would take its carrier with it.
            Thread.ofPlatform().daemon().name("volume-" + volume.getId()).start(() -> manage(added));
            entry = added;
        }
        entry.volume = volume;
        entry.wanted = wanted;
    }

    private void manage(Entry entry) {
        int failures = 0;
        try {
            for (Act act = next(entry); act != Act.END; act = next(entry)) {
                String trouble = perform(entry, act);
                failures = trouble.isEmpty() ? 0 : failures + 1;
                if (done(entry, act, trouble)) {
                    return;
                }
                if (failures > 0) {
                    pause(Backoff.doubling(FIRST_PAUSE, failures, LONGEST_PAUSE));
                }
            }
        } catch (InterruptedException e) {
            LOG.warn("the thread of a cluster volume was interrupted unexpectedly, so this node no longer manages the"
                    + " volume; restart the node");
        }
    }

    /** Waits until the volume has to be published or unpublished, or this is closed. */
    private synchronized Act next(Entry entry) throws InterruptedException {
        while (!closed) {
            forgetEnded(entry);
            if (entry.wanted && !entry.waiting.isEmpty()) {
                entry.served = Set.copyOf(entry.waiting);
                return Act.PUBLISH;
            }
            if (!entry.wanted && entry.tasks.isEmpty() && !isInUse(entry)) {
                return Act.UNPUBLISH;
            }
            wait(entry.wanted ? 0 : POLL.toMillis());
        }
        return Act.END;
    }

    /** Drops the tasks that have ended; {@link #release} is not called for all of them. */
    private void forgetEnded(Entry entry) {
        @Nullable VolumeUsers agent = users;
        if (agent != null) {
            entry.waiting.removeIf(agent::hasEnded);
            entry.tasks.removeIf(agent::hasEnded);
        }
    }

    /** Whether a workload may have files of the volume open. A task that waits for the volume may be STARTING, but has none. */
    private boolean isInUse(Entry entry) {
        return users != null && !entry.waiting.containsAll(users.runningWith(entry.volume.getId()));
    }

    /** Calls the driver, and returns the error; empty on success. */
    private String perform(Entry entry, Act act) {
        try {
            VolumeAssignment volume;
            Map<String, String> secrets;
            boolean inUse;
            synchronized (this) {
                volume = entry.volume;
                secrets = act == Act.PUBLISH ? secrets(volume) : Map.of();
                inUse = isInUse(entry);
            }
            if (act == Act.PUBLISH) {
                folders.publish(volume, secrets, inUse);
            } else {
                folders.unpublish(volume);
            }
            return "";
        } catch (IOException e) {
            return e instanceof DriverException ? String.valueOf(e.getMessage()) : e.toString();
        }
    }

    private Map<String, String> secrets(VolumeAssignment volume) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (VolumeSecret secret : volume.getSecretsList()) {
            values.put(
                    secret.getKey(),
                    users == null
                            ? ""
                            : users
                                    .secret(secret.getSecret())
                                    .orElseThrow(() -> new IOException(
                                            "no manager has sent its secret " + secret.getSecret() + " yet")));
        }
        return values;
    }

    /** Records the outcome of a call, and returns whether the volume has left this node. */
    private synchronized boolean done(Entry entry, Act act, String trouble) {
        String id = entry.volume.getId();
        if (!trouble.isEmpty() && !trouble.equals(entry.trouble) && !closed) {
            LOG.warn("volume {} cannot be {}, it is tried again: {}", id,
                    act == Act.PUBLISH ? "published" : "taken from this node", trouble);
        }
        entry.trouble = trouble;
        if (act == Act.PUBLISH && trouble.isEmpty()) {
            entry.served.stream().filter(entry.waiting::remove).forEach(entry.tasks::add);
        }
        boolean left = act == Act.UNPUBLISH && trouble.isEmpty() && !entry.wanted;
        if (left) {
            entries.remove(id);
            unpublished.accept(id);
        }
        notifyAll();
        return left;
    }

    private void pause(Duration time) throws InterruptedException {
        await(() -> closed, time);
    }

    /**
     * Waits until the condition holds or the time is over.
     *
     * @param condition may read the fields that this object guards
     */
    private synchronized void await(BooleanSupplier condition, Duration most) throws InterruptedException {
        long deadline = RunningTime.nanos() + most.toNanos();
        long left = most.toMillis();
        while (left > 0 && !condition.getAsBoolean()) {
            wait(left);
            left = TimeUnit.NANOSECONDS.toMillis(deadline - RunningTime.nanos());
        }
    }

    @Override
    public void prepare(Task task) throws ExecutorException, InterruptedException {
        long deadline = RunningTime.nanos() + PUBLISH_TIMEOUT.toNanos();
        for (VolumeAttachment attachment : task.getVolumesList()) {
            awaitPublication(task.getId(), attachment, deadline);
        }
        // A prepared task can wait long for its start, and a driver can lose its mounts meanwhile.
        for (VolumeAttachment attachment : task.getVolumesList()) {
            if (!folders.isMounted(attachment.getId())) {
                publishAgain(task.getId(), attachment);
                throw waitsFor(attachment, "its mount was lost and is made again");
            }
        }
    }

    /** @param deadline in nano time */
    private synchronized void awaitPublication(String taskId, VolumeAttachment attachment, long deadline)
            throws ExecutorException, InterruptedException {
        Entry entry = entries.get(attachment.getId());
        while (entry == null || !entry.wanted || !entry.tasks.contains(taskId)) {
            publishAgain(taskId, attachment);
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - RunningTime.nanos());
            if (left <= 0) {
                throw waitsFor(attachment, lack(entry));
            }
            wait(left);
            entry = entries.get(attachment.getId());
        }
    }

    private synchronized void publishAgain(String taskId, VolumeAttachment attachment) {
        Entry entry = entries.get(attachment.getId());
        if (entry != null && entry.waiting.add(taskId)) {
            entry.tasks.remove(taskId);
            notifyAll();
        }
    }

    private static ExecutorException waitsFor(VolumeAttachment attachment, String reason) {
        return ExecutorException.temporary(
                "waits for volume " + attachment.getSource() + " (" + attachment.getId() + "): " + reason);
    }

    private static String lack(@Nullable Entry entry) {
        if (entry == null) {
            return "it is not assigned to this node yet";
        }
        if (!entry.wanted) {
            return "it is being unpublished from this node";
        }
        return entry.trouble.isEmpty() ? "its driver still publishes it" : entry.trouble;
    }

    @Override
    public synchronized void release(String taskId) {
        entries.values().forEach(entry -> {
            entry.waiting.remove(taskId);
            entry.tasks.remove(taskId);
        });
        notifyAll();
    }

    @Override
    public ExecutorTask with(Task task, ExecutorTask mapped) throws ExecutorException {
        List<Mount> mounts = new ArrayList<>();
        for (Mount mount : mapped.workload().mounts()) {
            mounts.add(mount.type() == Mount.Type.CLUSTER ? folder(task, mount) : mount);
        }
        return mounts.equals(mapped.workload().mounts())
                ? mapped
                : mapped.with(mapped.workload().toBuilder().mounts(mounts).build());
    }

    private Mount folder(Task task, Mount mount) throws ExecutorException {
        if (!mount.volume().equals(Mount.Volume.DEFAULT)) {
            throw ExecutorException.permanent(
                    "mount of cluster volume " + mount.source() + ": volume options are for volumes of one node");
        }
        VolumeAttachment attachment = task.getVolumesList().stream()
                .filter(volume -> volume.getTarget().equals(mount.target()) && TaskJournal.holds(volume.getId()))
                .findFirst()
                .orElseThrow(() -> ExecutorException.permanent(
                        "task not authorized to access volume " + mount.source()));
        return new Mount(
                Mount.Type.BIND,
                folders.published(attachment.getId()).toString(),
                mount.target(),
                mount.readOnly(),
                mount.consistency(),
                mount.bind(),
                mount.volume(),
                mount.tmpfs());
    }

    @Override
    public synchronized List<NodeCSIInfo> describe() {
        return described;
    }

    private void lookForDrivers() {
        try {
            while (true) {
                List<NodeCSIInfo> found = askDrivers();
                boolean changed;
                synchronized (this) {
                    if (closed) {
                        return;
                    }
                    changed = !found.equals(described);
                    described = found;
                }
                if (changed) {
                    describe.run();
                }
                pause(DESCRIBE_EVERY);
            }
        } catch (InterruptedException e) {
            LOG.warn("polling for storage drivers was interrupted unexpectedly; restart the node so that it finds new"
                    + " drivers");
        }
    }

    /**
     * Asks all drivers to describe this node. A driver that does not answer keeps its former description, since it may
     * be restarting.
     */
    private List<NodeCSIInfo> askDrivers() {
        List<NodeCSIInfo> former = describe();
        List<NodeCSIInfo> found = new ArrayList<>();
        for (String name : drivers.names()) {
            try {
                found.add(folders.describe(name));
            } catch (DriverException e) {
                LOG.debug("driver {} does not describe this node: {}", name, e.getMessage());
                former.stream().filter(info -> info.getPluginName().equals(name)).forEach(found::add);
            }
        }
        return List.copyOf(found);
    }

    @Override
    public synchronized void leave() {
        entries.values().forEach(entry -> entry.wanted = false);
        notifyAll();
        try {
            await(entries::isEmpty, LEAVE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!entries.isEmpty()) {
            LOG.warn("volumes {} are still published on this node, which leaves its cluster", entries.keySet());
        }
    }

    /** Stops managing the volumes; they stay published. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
