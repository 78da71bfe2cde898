package io.osmia.engines;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Lets two classes of integration tests run on this machine at a time, over all builds; one with {@link Isolated} runs alone. More
 * clusters would cause timeouts that look like faults.
 */
public final class ClusterLimit implements TestExecutionListener {

    private static final Path LOCK_FILE = Path.of("/tmp/osmia-tests.lock");

    private final Map<TestIdentifier, ClusterPermit> permits = new ConcurrentHashMap<>();

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source && source.getClassName().endsWith("IT")) {
            boolean alone = source.getJavaClass().isAnnotationPresent(Isolated.class);
            try {
                permits.put(test, ClusterPermit.acquire(LOCK_FILE, alone,
                        () -> System.out
                                .println(test.getDisplayName() + " waits for other tests, which lock " + LOCK_FILE)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (permits.remove(test) instanceof ClusterPermit permit) {
            permit.close();
        }
    }
}
