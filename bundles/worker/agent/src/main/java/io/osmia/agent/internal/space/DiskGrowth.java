package io.osmia.agent.internal.space;

import com.google.gson.JsonElement;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.DiskSpace;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the containers and volumes that have filled a disk: those with most in files of the last day. Thread-safe. */
final class DiskGrowth {

    private static final Duration RECENT = Duration.ofDays(1);
    private static final Duration LONGEST_WALK = Duration.ofSeconds(5);
    private static final int MOST_NAMES = 3;
    private static final long LEAST_BYTES = 1 << 20;
    private static final long LEAST_FILES = 100;

    /** @param amount bytes, or files if the disk lacks inodes */
    private record Growth(String name, long amount) {}

    private final SpaceMeter meter;
    private final Supplier<Optional<EngineImages>> engine;
    /** It is measured once for each shortage, since each new text is a write to the cluster's state. */
    private volatile @Nullable String text;

    DiskGrowth(SpaceMeter meter, Supplier<Optional<EngineImages>> engine) {
        this.meter = meter;
        this.engine = engine;
    }

    /** Follows the text of the condition. It has the ids of tasks, and may be empty. */
    String text() {
        return Objects.requireNonNullElse(text, "");
    }

    void look() throws IOException {
        List<DiskSpace> full = meter.fullDisks();
        if (full.isEmpty()) {
            text = null;
        } else if (text == null && engine.get().orElse(null) instanceof EngineImages present) {
            boolean countsFiles = full.stream().anyMatch(SpaceMeter::lacksInodes);
            String names = survey(present, full, countsFiles).stream()
                    .filter(one -> one.amount() >= (countsFiles ? LEAST_FILES : LEAST_BYTES))
                    .sorted(Comparator.comparingLong(Growth::amount).reversed()).limit(MOST_NAMES)
                    .map(one -> one.name() + " ("
                            + (countsFiles ? one.amount() + " files" : (one.amount() >> 20) + " MiB") + ")")
                    .collect(Collectors.joining(", "));
            text = names.isEmpty() ? "" : ". Most was written in the last day by " + names;
        }
    }

    private static List<Growth> survey(EngineImages engine, List<DiskSpace> disks, boolean countsFiles)
            throws IOException {
        List<Growth> found = new ArrayList<>();
        Map<Path, String> folders = new HashMap<>();
        for (String id : engine.containers()) {
            JsonElement container = engine.inspect(id, false);
            String task =
                    GoJson.text(GoJson.member(GoJson.member(container, "Config"), "Labels"), EngineLabels.TASK_ID);
            String name =
                    task.isEmpty() ? "container " + GoJson.text(container, "Name").replace("/", "") : "task " + task;
            String layer = GoJson.text(GoJson.member(GoJson.member(container, "GraphDriver"), "Data"), "UpperDir");
            if (!layer.isEmpty()) {
                folders.put(Path.of(layer), name);
            } else if (!countsFiles) { // containerd's image store does not name the folder
                found.add(new Growth(name, GoJson.number(engine.inspect(id, true), "SizeRw")));
            }
            for (JsonElement mount : GoJson.list(container, "Mounts")) {
                String source = GoJson.text(mount, "Source");
                String volume = GoJson.text(mount, "Name");
                if (GoJson.flag(mount, "RW") && source.length() > 1) {
                    folders.put(Path.of(source), volume.isEmpty() ? "folder " + source : "volume " + volume);
                }
            }
        }
        Set<Object> devices = new HashSet<>();
        for (DiskSpace disk : disks) {
            devices.add(Files.getAttribute(Path.of(disk.getPath()), "unix:dev"));
        }
        for (Map.Entry<Path, String> folder : folders.entrySet()) {
            if (Files.exists(folder.getKey()) && devices.contains(Files.getAttribute(folder.getKey(), "unix:dev"))) {
                LongSummaryStatistics sizes = recentFiles(folder.getKey());
                found.add(new Growth(folder.getValue(), countsFiles ? sizes.getCount() : sizes.getSum()));
            }
        }
        return found;
    }

    private static LongSummaryStatistics recentFiles(Path folder) throws IOException {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        Instant since = Instant.now().minus(RECENT);
        long end = System.nanoTime() + LONGEST_WALK.toNanos();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.lastModifiedTime().toInstant().isAfter(since)) {
                    sizes.accept(attributes.size());
                }
                return System.nanoTime() - end < 0 ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return sizes;
    }
}
