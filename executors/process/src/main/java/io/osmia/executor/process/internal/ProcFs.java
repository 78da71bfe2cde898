package io.osmia.executor.process.internal;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Reads information about processes from the kernel. A process that ends while it is read counts as missing. */
final class ProcFs {

    private static final Path PROC = Path.of("/proc");

    /** Field numbers of /proc/PID/stat, counted after the name in parentheses, from 0. */
    private static final int STATE = 0;

    private static final int PARENT = 1;
    private static final int SESSION = 3;
    private static final int FLAGS = 6;
    private static final int START = 19;

    /** Flag of kernel threads. */
    private static final long KERNEL = 0x0020_0000;
    /** Flag of a process that has begun to exit. */
    private static final long EXITING = 0x4;

    /** Content of the command line file for a process without arguments. */
    private static final String NO_WORDS = "\0\0";

    /** Placeholder for a process that no longer exists. */
    static final Identity NOBODY = new Identity(-1, -1);

    private static volatile @Nullable String bootId;

    private ProcFs() {}

    /**
     * Identifies a process. Process ids are reused, but together with the start time an id is unique until the next
     * boot.
     */
    record Identity(long pid, long startTicks) {

        boolean alive() {
            OptionalLong now = ProcFs.startTicks(pid);
            return now.isPresent() && now.getAsLong() == startTicks;
        }

        /** The first process of a container stays alive for seconds after its program has ended, while its files are synced. */
        boolean runsProgram() {
            String[] fields = stat(pid);
            return fields.length > START && Long.parseLong(fields[START]) == startTicks
                    && (Long.parseLong(fields[FLAGS]) & EXITING) == 0;
        }
    }

    /** One entry of the process table. */
    record Entry(long pid, long parent, long session, long startTicks) {}

    /** Whether the id belongs to another process now, running or not. */
    static boolean isReused(Identity process) {
        String[] fields = allOfStat(process.pid());
        return fields.length > START && Long.parseLong(fields[START]) != process.startTicks();
    }

    static String bootId() throws IOException {
        @Nullable String known = bootId;
        if (known == null) {
            known = Files.readString(PROC.resolve("sys/kernel/random/boot_id")).strip();
            bootId = known;
        }
        return known;
    }

    /** Start time in clock ticks since boot; empty when there is no such process or it is a zombie. */
    static OptionalLong startTicks(long pid) {
        String[] fields = stat(pid);
        return fields.length <= START ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(fields[START]));
    }

    static List<Entry> table() throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path folder : folders) {
                long pid = Long.parseLong(folder.getFileName().toString());
                String[] fields = stat(pid);
                if (fields.length > START) {
                    entries.add(new Entry(
                            pid,
                            Long.parseLong(fields[PARENT]),
                            Long.parseLong(fields[SESSION]),
                            Long.parseLong(fields[START])));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return entries;
    }

    private static String[] stat(long pid) {
        String[] fields = allOfStat(pid);
        boolean dead = fields.length > 0 && (fields[STATE].equals("Z") || fields[STATE].equals("X"));
        return dead ? new String[0] : fields;
    }

    private static String[] allOfStat(long pid) {
        try {
            String line = read(pid, "stat");
            return line.substring(line.lastIndexOf(')') + 2).split(" ");
        } catch (IOException | IndexOutOfBoundsException e) {
            return new String[0];
        }
    }

    /**
     * The value of an environment variable from the start of the process; empty when it is missing or we lack the
     * permission to read it.
     */
    static Optional<String> environment(long pid, String name) {
        String text = text(pid, "environ");
        int begin = text.indexOf("\0" + name + "=");
        if (begin < 0) {
            return Optional.empty();
        }
        int value = begin + name.length() + 2;
        return Optional.of(text.substring(value, text.indexOf('\0', value)));
    }

    /**
     * The arguments of the process, each with a NUL before and after it. Empty while the process is executing another
     * program, because the kernel shows no arguments at that moment.
     */
    static Optional<String> words(long pid) {
        String words = text(pid, "cmdline");
        return words.equals(NO_WORDS) && isProgram(pid) ? Optional.empty() : Optional.of(words);
    }

    /** Whether the process is running and not a kernel thread. */
    private static boolean isProgram(long pid) {
        String[] fields = stat(pid);
        return fields.length > FLAGS && (Long.parseLong(fields[FLAGS]) & KERNEL) == 0;
    }

    /** The strings of a file, each with a NUL before and after it. */
    private static String text(long pid, String file) {
        try {
            return "\0" + read(pid, file) + "\0";
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * Reads a file of the process without a channel: opening one fails in an interrupted thread, and then every process
     * would seem to be gone.
     */
    private static String read(long pid, String file) throws IOException {
        try (InputStream in = new FileInputStream(PROC.resolve(pid + "/" + file).toFile())) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
