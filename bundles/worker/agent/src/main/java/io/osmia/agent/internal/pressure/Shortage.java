package io.osmia.agent.internal.pressure;

import io.osmia.agent.internal.usage.UsageMeter.Sample;

/** The kinds of pressure. Causes come before their effects: a lack of memory also loads the disks and the CPUs. */
enum Shortage {

    /** Its window is longer, because a leak needs time to fill the memory again. */
    OOM_KILLS("the kernel keeps killing processes for lack of memory", 20),
    MEMORY("processes keep waiting for memory", 4),
    IO("processes keep waiting for the disks", 4),
    CPU("processes keep waiting for a CPU", 4);

    private static final int LASTING = 3;

    private final String text;

    /** The number of periods that count. */
    private final int window;

    Shortage(String text, int window) {
        this.text = text;
        this.window = window;
    }

    String text() {
        return text;
    }

    boolean showsBetween(KernelCounters from, KernelCounters to) {
        long time = to.uptime() - from.uptime();
        return switch (this) {
            case OOM_KILLS -> to.oomKills() > from.oomKills();
            case MEMORY -> to.memoryWait() - from.memoryWait() > time / 5;
            case IO -> to.ioWait() - from.ioWait() > time / 2;
            // A task at its own CPU limit also waits, on an idle machine.
            case CPU -> to.cpuWait() - from.cpuWait() > time * 9 / 10 && to.idle() - from.idle() < time / 10;
        };
    }

    /**
     * A shortage begins with its third period in the window, and ends after half a window without any.
     *
     * @param periods a bit for each period in which it showed; the lowest is the latest
     */
    boolean lasts(int periods, boolean lasted) {
        return count(periods, window / 2) > 0 && (lasted || count(periods, window) >= LASTING);
    }

    private static int count(int periods, int latest) {
        return Integer.bitCount(periods & ((1 << latest) - 1));
    }

    /** How much of the resource a task has used between two readings. */
    long share(Sample from, Sample to) {
        return switch (this) {
            case OOM_KILLS, MEMORY -> Math.max(from.usage().getMemoryBytes(), to.usage().getMemoryBytes());
            case IO -> to.diskBytes() - from.diskBytes();
            case CPU -> to.usage().getCpuNanos() - from.usage().getCpuNanos();
        };
    }
}
