package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Proxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** A page whose connection stops answering, and is not closed. */
@LongTest
class DashboardSilenceIT extends OneManager {

    /** Gives the milliseconds until the page has given up its connection, once it has a new one. */
    private static final String REPLACEMENT = """
            new Promise((resolve) => {
              const start = performance.now();
              let lost;
              api.onConnection(({ state }) => state === 'lost' ? (lost ??= performance.now()) : resolve(lost - start));
            })""";

    private final Map<Socket, Proxy.Fate> connections = new ConcurrentHashMap<>();

    @Test
    void aPageReplacesItSoonUnlessATerminalWouldEndWithIt() throws IOException {
        URI direct = URI.create(Links.of(node));
        try (Proxy proxy = new Proxy(new InetSocketAddress(direct.getHost(), direct.getPort()),
                socket -> connections.computeIfAbsent(socket, _ -> Proxy.Fate.PASS))) {
            openThrough(proxy);
            assertThat(millisUntilReplaced(proxy)).isLessThan(9_000);

            openThrough(proxy);
            browser.api(
                    "api.open('TaskExecs/Exec', { onMessage() {}, onEnd() {} }) && api.call('Control/ListNodes', {})");
            assertThat(millisUntilReplaced(proxy)).isGreaterThan(10_000);
            browser.open("about:blank");
        }
    }

    private void openThrough(Proxy proxy) {
        browser.open("http://" + proxy.address() + "/?" + URI.create(Links.of(node)).getQuery()).await("Nodes ready");
    }

    private double millisUntilReplaced(Proxy proxy) {
        connections.replaceAll((_, _) -> Proxy.Fate.HOLD);
        proxy.apply();
        double millis = Double.parseDouble(browser.api(REPLACEMENT));
        connections.replaceAll((_, fate) -> fate == Proxy.Fate.HOLD ? Proxy.Fate.CLOSE : fate);
        proxy.apply();
        return millis;
    }
}
