package io.osmia.itests.embed;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * The resources that this JVM holds after a garbage collection.
 *
 * @param threads platform and virtual threads, without those of the JDK and Ratis's timers
 * @param objects the lines of the heap's histogram with frameworks, class loaders of plugins and raft servers
 */
record Leftovers(List<String> threads, List<String> objects, long heapKiB, long files) {

    private static final Pattern SHARED = Pattern.compile(
            "main|Reference Handler|Finalizer|Signal Dispatcher|Notification Thread|Common-Cleaner|Cleaner-.*|process reaper"
                    + "|ForkJoinPool.*|VirtualThread-unblocker|.*Poller.*|timer\\d+");

    private static final Set<String> OF_A_NODE = Set.of("org.apache.felix.framework.Felix",
            "org.apache.felix.framework.BundleWiringImpl$BundleClassLoader", "io.osmia.raft.node.RaftNode",
            "org.apache.ratis.server.impl.RaftServerImpl", "io.osmia.tck.FakeExecutor");

    static Leftovers now(Path scratch) throws IOException, JMException {
        String histogram = (String) ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
                new Object[] {new String[0]}, new String[] {String[].class.getName()});
        List<String[]> rows = histogram.lines().map(line -> line.strip().split(" +")).toList();
        return new Leftovers(
                threads(scratch.resolve("threads")),
                rows.stream().filter(row -> row.length > 3 && OF_A_NODE.contains(row[3]))
                        .map(row -> row[1] + " " + row[3]).toList(),
                Long.parseLong(rows.getLast()[2]) / 1024,
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                        .getOpenFileDescriptorCount());
    }

    private static List<String> threads(Path dump) throws IOException {
        List<String> platform = Thread.getAllStackTraces().keySet().stream().map(Thread::getName)
                .filter(name -> !SHARED.matcher(name).matches()).toList();
        if (!platform.isEmpty()) {
            return platform; // a dump is unsafe while virtual threads still run (JDK-8364343)
        }
        Files.deleteIfExists(dump);
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .dumpThreads(dump.toString(), HotSpotDiagnosticMXBean.ThreadDumpFormat.TEXT_PLAIN);
        return Files.readAllLines(dump).stream().filter(line -> line.startsWith("#"))
                .map(line -> line.split("\"", -1)[1]).filter(name -> !SHARED.matcher(name).matches()).toList();
    }
}
