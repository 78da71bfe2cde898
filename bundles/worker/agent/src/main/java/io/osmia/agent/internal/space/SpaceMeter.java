package io.osmia.agent.internal.space;

import io.osmia.agent.internal.session.MachineMemory;
import io.osmia.model.NodeCondition;
import io.osmia.roles.loops.NodeFaults;
import io.osmia.wire.osmia.DiskSpace;
import io.osmia.wire.osmia.NodeSpace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the disks and the memory, and says what is short. Thread-safe. */
final class SpaceMeter {

    /** Limits as shares of small disks, and as amounts for large ones. */
    record Reserve(int percent, long most) {
        long of(long total) {
            return Math.min(total / 100 * percent, most);
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(SpaceMeter.class);

    /** A task needs some dozen inodes, and its image thousands. */
    private static final Reserve INODES = new Reserve(1, 10_000);

    private final NodeFaults faults = NodeFaults.current();
    private final Path stateDir;
    private final Reserve disk;
    private final Reserve memory;
    private final long totalMemory = MachineMemory.total();
    private volatile @Nullable EngineFolders engineFolders;
    private volatile Map<String, String> conditions = Map.of();

    SpaceMeter(Path stateDir, Reserve disk, Reserve memory) {
        this.stateDir = stateDir;
        this.disk = disk;
        this.memory = memory;
    }

    void engineFolders(EngineFolders folders) {
        engineFolders = folders;
        folders.objectionTo(stateDir).ifPresent(why -> LOG.warn("{}: {}", stateDir, why));
    }

    private Stream<EngineFolders> engine() {
        return Stream.ofNullable(engineFolders);
    }

    synchronized NodeSpace.Builder measure() {
        return judge(disks(), totalMemory > 0 ? MachineMemory.available() : 0);
    }

    private List<DiskSpace> disks() {
        Stream<Path> ofEngine = engine().flatMap(folders -> Stream.of(folders.data(), folders.images()));
        return disks(Stream.concat(Stream.of(stateDir), ofEngine));
    }

    /** The texts have no measured amounts, because each change of them is a write to the cluster's state. */
    NodeSpace.Builder judge(List<DiskSpace> disks, long availableMemory) {
        Map<String, String> found = new TreeMap<>();
        for (DiskSpace one : disks) {
            long reserve = disk.of(one.getTotalBytes());
            String name = "the disk of " + one.getPath();
            check(found, NodeCondition.DISK_LOW, name, one.getFreeBytes(), 2 * reserve, SpaceMeter::space);
            check(found, NodeCondition.DISK_FULL, name, one.getFreeBytes(), reserve, SpaceMeter::space);
            long inodes = INODES.of(one.getTotalInodes());
            check(found, NodeCondition.DISK_LOW, name, one.getFreeInodes(), 2 * inodes, SpaceMeter::inodes);
            check(found, NodeCondition.DISK_FULL, name, one.getFreeInodes(), inodes, SpaceMeter::inodes);
        }
        check(found, NodeCondition.MEMORY_LOW, "the memory", availableMemory, memory.of(totalMemory),
                SpaceMeter::space);
        faults.defects().ifPresent(defects -> found.put(NodeCondition.DEGRADED.label(), defects));
        engine().flatMap(folders -> folders.objectionTo(stateDir).stream())
                .forEach(why -> found.merge(NodeCondition.DEGRADED.label(), why, (some, next) -> some + "; " + next));
        faults.failingLoops().ifPresent(loops -> found.put(NodeCondition.LOOP_FAILING.label(), loops));
        conditions = found;
        return NodeSpace.newBuilder().addAllDisks(disks).setAvailableMemoryBytes(availableMemory)
                .putAllConditions(found);
    }

    /** A condition ends a quarter above its limit, so that it does not flap. */
    private void check(Map<String, String> found, NodeCondition condition, String name, long free, long limit,
            LongFunction<String> shortage) {
        if (free < (conditions.containsKey(condition.label()) ? limit + limit / 4 : limit)) {
            found.putIfAbsent(condition.label(),
                    name + " is nearly full: " + shortage.apply(limit));
        }
    }

    private static String space(long limit) {
        return "free space fell below " + (limit >> 20) + " MiB";
    }

    private static String inodes(long limit) {
        return "free inodes fell below " + limit;
    }

    /** The disks that keep new tasks away, with a margin for those that are about to recover. */
    List<DiskSpace> fullDisks() {
        return !conditions.containsKey(NodeCondition.DISK_FULL.label()) ? List.of()
                : disks().stream()
                        .filter(one -> one.getFreeBytes() < 2 * disk.of(one.getTotalBytes()) || lacksInodes(one))
                        .toList();
    }

    static boolean lacksInodes(DiskSpace disk) {
        return disk.getFreeInodes() < 2 * INODES.of(disk.getTotalInodes());
    }

    /** Whether more than this share of a disk with images is used. */
    boolean imagesAbove(int percent) {
        return disks(engine().map(EngineFolders::images)).stream()
                .anyMatch(one -> one.getFreeBytes() < one.getTotalBytes() / 100 * (100 - percent));
    }

    /** Whether a disk with images is nearly full. */
    boolean imagesUrgent() {
        return disks(engine().map(EngineFolders::images)).stream()
                .anyMatch(one -> one.getFreeBytes() < 2 * disk.of(one.getTotalBytes()));
    }

    /** Each file system once. */
    private static List<DiskSpace> disks(Stream<Path> folders) {
        Map<Object, DiskSpace> byDevice = new LinkedHashMap<>();
        folders.forEach(folder -> {
            try {
                File file = folder.toFile();
                long free = file.getUsableSpace();
                Inodes inodes = Inodes.of(folder);
                byDevice.putIfAbsent(Files.getAttribute(folder, "unix:dev"),
                        DiskSpace.newBuilder().setPath(folder.toString())
                                .setFreeBytes(free).setTotalBytes(file.getTotalSpace() - file.getFreeSpace() + free)
                                .setTotalInodes(inodes.total()).setFreeInodes(inodes.free()).build());
            } catch (IOException invisible) {
                // The engine has other mounts than the node, as in a virtual machine.
            }
        });
        return List.copyOf(byDevice.values());
    }
}
