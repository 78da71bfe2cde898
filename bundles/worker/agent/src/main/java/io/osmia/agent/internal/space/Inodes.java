package io.osmia.agent.internal.space;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import io.osmia.os.CFunction;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/** The inodes of a file system. Both numbers are 0 if it has no limit, or if they are unknown. */
record Inodes(long total, long free) {

    /** Positions in the words of {@code struct statvfs}, on 64-bit Linux. */
    private static final int FILES = 5;
    private static final int AVAILABLE_FILES = 7;
    private static final int WORDS = 16;

    static Inodes of(Path folder) throws IOException {
        if (!System.getProperty("os.name", "").equals("Linux")) {
            return new Inodes(0, 0);
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment facts = arena.allocate(JAVA_LONG, WORDS);
            new CFunction("statvfs").call(folder, facts);
            return new Inodes(facts.getAtIndex(JAVA_LONG, FILES), facts.getAtIndex(JAVA_LONG, AVAILABLE_FILES));
        }
    }
}
