package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Proxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.api.Test;

/** Signing out, and changes during which the connection is lost. */
class DashboardConnectionIT extends OneManager {

    private static final String IDLE =
            "services: {web: {image: osmia/host, command: sleep 100000, deploy: {replicas: 0}}}";

    private volatile Proxy.Fate fate = Proxy.Fate.PASS;

    @Test
    void signingOutEndsTheSessionsOfAllTabs() {
        String first = browser.newTab();
        browser.open(Links.of(node)).await("Nodes ready");
        String key = key();
        String second = browser.newTab();
        browser.closeTabFor(first).click("Sign out").await("You have signed out");

        browser.switchTo(second).await("You have signed out").closeTabFor(first);

        assertEnded(key);
    }

    @Test
    void signingOutWithoutAConnectionEndsTheSessionWhenItIsBack() throws IOException {
        try (Proxy proxy = openThroughProxy()) {
            String key = key();
            set(proxy, Proxy.Fate.CLOSE);
            browser.await("Reconnecting").click("Sign out").await("The manager cannot be reached")
                    .picture("sign-out-offline");
            assertThat(browser.script("return JSON.stringify(localStorage)").getAsString()).doesNotContain(key);

            set(proxy, Proxy.Fate.PASS);

            browser.awaitGone("The manager cannot be reached");
            assertEnded(key);
            leave();
        }
    }

    @Test
    @LongTest
    void aDeploymentWhoseAnswerIsLostIsReportedAsDone() throws IOException {
        try (Proxy proxy = openThroughProxy()) {
            plan("arrived");
            // The request is sent, and no answer arrives on this connection.
            browser.script("""
                    const send = WebSocket.prototype.send;
                    WebSocket.prototype.send = function (frame) {
                      send.call(this, frame);
                      if (!frame.includes('fingerprint')) return;
                      WebSocket.prototype.send = send;
                      this.onmessage = null;
                    };""");
            browser.click("Deploy").await("the stack exists", () -> osmia("stack ls").contains("arrived"));
            set(proxy, Proxy.Fate.CLOSE);
            browser.await("The result appears here").picture("deploy-offline");

            set(proxy, Proxy.Fate.PASS);

            browser.awaitGone("Cancel").await("arrived_web", "Last deployment");
            leave();
        }
    }

    @Test
    @LongTest
    void aDeploymentWhoseRequestIsLostIsReportedAsNotMade() throws IOException {
        try (Proxy proxy = openThroughProxy()) {
            plan("missed");
            set(proxy, Proxy.Fate.HOLD);
            browser.click("Deploy");
            set(proxy, Proxy.Fate.CLOSE);
            browser.await("The result appears here");

            set(proxy, Proxy.Fate.PASS);

            browser.await("nothing was changed", "create service missed_web").picture("deploy-missed");
            assertThat(osmia("stack ls")).doesNotContain("missed");
            browser.confirm("Deploy").await("Last deployment");
            leave();
        }
    }

    private void plan(String stack) {
        browser.go("/deploy").type("Name", stack).paste("Compose file", IDLE).click("Show the plan")
                .await("create service " + stack + "_web");
    }

    private Proxy openThroughProxy() throws IOException {
        URI link = URI.create(Links.of(node));
        fate = Proxy.Fate.PASS;
        Proxy proxy = new Proxy(new InetSocketAddress(link.getHost(), link.getPort()), _ -> fate);
        browser.open("http://" + proxy.address() + "/?" + link.getQuery()).await("Nodes ready");
        return proxy;
    }

    private void set(Proxy proxy, Proxy.Fate next) {
        fate = next;
        proxy.apply();
    }

    private void leave() {
        browser.open("about:blank");
        assertThat(browser.errors()).allMatch(error -> error.matches("(?s).*(WebSocket connection|net::ERR_).*"));
    }

    private String key() {
        return browser.script("return localStorage.getItem('osmia-session-key')").getAsString();
    }

    /** The browser still has the cookie of the session. */
    private void assertEnded(String key) {
        browser.await("the manager refuses the session", () -> browser.script("""
                const socket = new WebSocket(`${location.origin.replace('http', 'ws')}/api?key=${arguments[0]}`);
                return new Promise((resolve) => {
                  socket.onmessage = () => resolve(0);
                  socket.onclose = (event) => resolve(event.code);
                }).finally(() => socket.close());""", key).getAsInt() == 4401);
    }
}
