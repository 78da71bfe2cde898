package io.osmia.node.internal;

import static org.assertj.core.api.Assertions.assertThat;
import java.lang.reflect.Proxy;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

class FatalStopTest {

    private final CountDownLatch stopped = new CountDownLatch(1);

    private static <T> T always(Class<T> type, Runnable called, Object answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            called.run();
            return method.getReturnType() == void.class ? null : answer;
        }));
    }

    @AfterEach
    void forget() {
        System.clearProperty("osmia.exit.code");
        System.clearProperty("osmia.exit.reason");
    }

    @Test
    void theFirstReasonIsLeftForTheLauncherWhichPrintsItLast() throws InterruptedException {
        Bundle framework = always(Bundle.class, stopped::countDown, "");
        BundleContext context = always(BundleContext.class, () -> {}, framework);
        FatalStop.because(new IllegalStateException("the port is taken; give another"), context);
        FatalStop.because(new IllegalStateException("the store is stopped"), context);
        assertThat(stopped.await(20, TimeUnit.SECONDS)).as("the framework is stopped").isTrue();
        assertThat(System.getProperty("osmia.exit.reason")).isEqualTo("the port is taken; give another");
        assertThat(System.getProperty("osmia.exit.code")).isEqualTo("1");
    }
}
