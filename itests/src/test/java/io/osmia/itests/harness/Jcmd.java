package io.osmia.itests.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Information about a node's JVM, from the JDK's jcmd tool. */
public final class Jcmd {

    private Jcmd() {}

    /** Number of class loaders that have a class with this name, after a garbage collection. */
    public static long loaders(Process node, String className) throws IOException, InterruptedException {
        run(node, "GC.run");
        return run(node, "VM.classloaders", "show-classes").lines()
                // jcmd draws the loaders as a tree, so a line may begin with the characters of its branches.
                .filter(line -> line.replaceFirst("^[ |+-]*(Classes:)?", "").strip().equals(className))
                .count();
    }

    /** Number of class loaders and of loaded classes. */
    record Loaded(long loaders, long classes) {}

    /** Counts after a garbage collection. */
    static Loaded loaded(Process node) throws IOException, InterruptedException {
        run(node, "GC.run");
        String[] total = run(node, "VM.classloader_stats").lines()
                .filter(line -> line.startsWith("Total"))
                .findFirst()
                .orElseThrow()
                .split("\\s+");
        return new Loaded(Long.parseLong(total[2]), Long.parseLong(total[3]));
    }

    /** Bytes of the objects that are still in use. */
    public static long liveBytes(Process node) throws IOException, InterruptedException {
        String total = run(node, "GC.class_histogram").lines().toList().getLast();
        return Long.parseLong(total.split("\\s+")[2]);
    }

    /** A thread dump with the locks of each thread. */
    static String threads(Process node) throws IOException, InterruptedException {
        return run(node, "Thread.print", "-l");
    }

    private static String run(Process node, String... command) throws IOException, InterruptedException {
        Path java = Path.of(node.info().command().orElseThrow());
        List<String> words = new ArrayList<>(
                List.of(java.resolveSibling("jcmd").toString(), String.valueOf(node.pid())));
        words.addAll(List.of(command));
        Distribution.Result result = Distribution.run(Map.of(), words);
        if (result.code() != 0) {
            throw new IOException(result.out() + result.err());
        }
        return result.out();
    }
}
