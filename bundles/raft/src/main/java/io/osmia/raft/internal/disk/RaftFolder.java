package io.osmia.raft.internal.disk;

import io.osmia.raft.StateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The location of the folder {@code raft} in a state directory, and its removal. */
public final class RaftFolder {

    private RaftFolder() {}

    public static Path of(Path stateDir) {
        return stateDir.resolve("raft");
    }

    /**
     * Removes the folder with all in it. The first step writes a mark, and the last one removes it: as long as it is there,
     * the removal has to be finished.
     */
    public static void wipe(Path stateDir) {
        Path raft = of(stateDir);
        if (!Files.isDirectory(raft)) {
            return;
        }
        Path mark = mark(stateDir);
        try {
            DurableFiles.write(mark, "");
            for (Path file : deepestFirst(raft)) {
                if (!file.equals(mark) && !file.equals(raft)) {
                    Files.deleteIfExists(file);
                }
            }
            Files.deleteIfExists(mark);
            Files.deleteIfExists(raft);
        } catch (IOException e) {
            throw new StateException(raft, "cannot be removed: " + e, e);
        }
    }

    /**
     * Finishes a removal that was interrupted. What is left of the state would be taken for damaged, or for that of a cluster
     * that is still to be founded.
     */
    public static void finishWipe(Path stateDir) {
        if (Files.exists(mark(stateDir))) {
            wipe(stateDir);
        }
    }

    private static Path mark(Path stateDir) {
        return of(stateDir).resolve("leaving");
    }

    private static List<Path> deepestFirst(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }
}
