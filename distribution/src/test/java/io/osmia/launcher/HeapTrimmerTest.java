package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {

    private record Outcome(long largestMebibytes, long fullCollections) {}

    /** Replaces live data of a given size until a GiB have passed, slowly enough for all of it to reach the old generation. */
    static final class Churn {

        private static final int BLOCK = 1024;

        private Churn() {}

        public static void main(String[] args) {
            HeapTrimmer trimmer = new HeapTrimmer();
            byte[][] live = new byte[Integer.parseInt(args[0]) * 1024][];
            long largest = 0;
            for (int block = 0; block < 1024 * 1024; block++) {
                live[block % live.length] = new byte[BLOCK];
                if (block % 1024 == 0) {
                    trimmer.check();
                    largest = Math.max(largest, Runtime.getRuntime().totalMemory());
                }
            }
            System.out.println(largest >> 20);
            ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(collector -> collector.getName().equals("MarkSweepCompact"))
                    .forEach(collector -> System.out.println(collector.getCollectionCount()));
        }
    }

    @Test
    void theHeapOfASmallStateStaysSmall() throws Exception {
        assertThat(churn(20).largestMebibytes()).isLessThan(300);
    }

    @Test
    void aLargeStateIsCollectedOnlyWhileItGrows() throws Exception {
        assertThat(churn(200).fullCollections()).isBetween(1L, 4L);
    }

    private static Outcome churn(int liveMebibytes) throws Exception {
        Process java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC", "-Xms32m", "-Xmx2g", "-cp", System.getProperty("java.class.path"),
                Churn.class.getName(), Integer.toString(liveMebibytes))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<Long> printed = java.inputReader().lines().map(Long::valueOf).toList();
        assertThat(java.waitFor()).isZero();
        return new Outcome(printed.getFirst(), printed.getLast());
    }
}
