package io.osmia.itests.embed;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Message;
import io.grpc.Channel;
import io.netty.channel.EventLoop;
import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.Osmia;
import io.osmia.junit.OsmiaCluster;
import io.osmia.tck.FakeExecutor;
import io.osmia.tck.FakeMachine;
import java.lang.reflect.Field;
import java.net.URL;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;

/** A program that starts and closes nodes, and fails if they change its JVM or leave anything behind. */
final class Host {

    private static final Duration BOUND = Duration.ofMinutes(2);

    /** The JDK still loads classes and fills caches. A leaked node shows in {@link Leftovers#objects} instead. */
    private static final long SLACK_KIB = 2048;

    private Host() {}

    /** @param args a folder, and the number of starts after the first cluster */
    public static void main(String[] args) throws Exception {
        Path dir = Path.of(args[0]);
        int rounds = Integer.parseInt(args[1]);
        List<Object> settings = processSettings();

        twoManagers(dir);
        for (Class<?> library : List.of(Channel.class, EventLoop.class, Message.class)) {
            System.out.println(library.getProtectionDomain().getCodeSource().getLocation());
        }
        if (rounds > 0) {
            startAndClose(dir.resolve("warm"), 2); // the first restart loads classes and fills their static fields
            Leftovers first = awaitNothingLeft(dir);
            startAndClose(dir, rounds);
            Leftovers last = awaitNothingLeft(dir);
            System.out.println("before " + rounds + " starts: " + first + "\nafterwards: " + last);
            assertThat(last.heapKiB()).as("heap in KiB").isLessThan(first.heapKiB() + SLACK_KIB);
            assertThat(last.files()).as("open files").isLessThanOrEqualTo(first.files());
        }
        assertThat(processSettings()).isEqualTo(settings);
        URL.setURLStreamHandlerFactory(protocol -> null); // fails if Felix has set one
    }

    /** With a new and an existing state directory in turn. */
    private static void startAndClose(Path dir, int rounds) {
        for (int i = 0; i < rounds; i++) {
            try (EmbeddedNode node = node(dir.resolve("round" + i / 2)).start()) {
                runService(node, "web" + i);
            }
        }
    }

    private static NodeBuilder node(Path stateDir) {
        return Osmia.node().stateDir(stateDir).executor(new FakeExecutor(new FakeMachine(), "1"));
    }

    private static void twoManagers(Path dir) throws InterruptedException {
        try (EmbeddedNode first = node(dir.resolve("first")).flag("--listen-metrics", ":0").start()) {
            String token = first.client().clusters().list().getFirst().getRootCa().getJoinTokens().getManager();
            try (EmbeddedNode second = node(dir.resolve("second")).join(first.address(), token).start()) {
                runService(second, "web");
                requireProgressBesideBlockedCarriers();
                first.close();
            }
        }
    }

    /** Spinning has the same effect on a carrier as waiting for a class. */
    private static void requireProgressBesideBlockedCarriers() throws InterruptedException {
        CountDownLatch running = new CountDownLatch(Runtime.getRuntime().availableProcessors() + 1);
        for (long left = running.getCount(); left > 0; left--) {
            Thread.startVirtualThread(() -> {
                running.countDown();
                while (running.getCount() > 0) {
                    Thread.onSpinWait();
                }
            });
        }
        assertThat(running.await(BOUND.toSeconds(), TimeUnit.SECONDS)).as("further carriers").isTrue();
    }

    private static void runService(EmbeddedNode node, String name) {
        node.client().services().create(OsmiaCluster.service(name, 2).build()).awaitConverged(BOUND, Duration.ZERO);
        node.client().services().remove(name);
    }

    /** The shared pools of gRPC end a second after their last user. */
    private static Leftovers awaitNothingLeft(Path dir) throws Exception {
        long start = System.nanoTime();
        while (true) {
            Leftovers now = Leftovers.now(dir);
            if (now.threads().isEmpty() && now.objects().isEmpty()) {
                return now;
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start)).as("%s", now).isLessThan(BOUND);
            Thread.sleep(500);
        }
    }

    private static List<Object> processSettings() throws Exception {
        TimeZone.getDefault(); // the JDK sets a system property at the first call
        Logger root = Logger.getLogger("");
        Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
        hooks.setAccessible(true);
        return Arrays.asList(new TreeMap<>(System.getProperties()), List.of(Security.getProviders()),
                SSLContext.getDefault(), Thread.getDefaultUncaughtExceptionHandler(), System.in, System.out, System.err,
                root.getLevel(), List.of(root.getHandlers()), List.copyOf(((Map<?, ?>) hooks.get(null)).keySet()),
                Thread.currentThread().getContextClassLoader());
    }
}
