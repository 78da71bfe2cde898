package io.osmia.network.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.kernel.Namespaces;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

@Timeout(60)
class UpstreamDnsTest {

    private static final Duration NEVER = Duration.ofMinutes(5);

    private final LoopbackServers servers = new LoopbackServers();
    private final CountDownLatch secondAsked = new CountDownLatch(1);

    UpstreamDnsTest() throws IOException {}

    @AfterEach
    void end() throws Exception {
        servers.close();
    }

    private Optional<Message> ask(Duration headStart, Duration limit, String... addresses) throws InterruptedException {
        return new UpstreamDns(servers.port(), headStart, limit)
                .ask(LoopbackServers.question("a.test", Type.A), List.of(addresses), Namespaces.MACHINE);
    }

    private static int size(Optional<Message> answer) {
        return answer.orElseThrow().getSection(Section.ANSWER).size();
    }

    private String silent() throws IOException {
        return servers.start((question, byTcp) -> {
            new CountDownLatch(1).await();
            return question;
        });
    }

    @Test
    void aLongAnswerIsFetchedByTcp() throws Exception {
        assertThat(size(ask(NEVER, NEVER, servers.start((question, byTcp) -> LoopbackServers.found(question, 200)))))
                .isEqualTo(200);
    }

    @Test
    void serversThatFailAreSkippedAtOnce() throws Exception {
        assertThat(size(
                ask(NEVER, NEVER, "no address", "127.0.53.200", servers.start(LoopbackServers.failing(Rcode.SERVFAIL)),
                        servers.start(LoopbackServers.failing(Rcode.REFUSED)),
                        servers.start((question, byTcp) -> LoopbackServers.found(question, 1)))))
                .isOne();
    }

    @Test
    void aSilentServerHoldsUpNoOther() throws Exception {
        assertThat(size(ask(Duration.ofMillis(10), NEVER, silent(),
                servers.start((question, byTcp) -> LoopbackServers.found(question, 1))))).isOne();
        assertThat(ask(NEVER, Duration.ofMillis(50), silent())).isEmpty();
    }

    @Test
    void aSlowServerThatKnowsTheNameOverrulesALaterOneThatDoesNot() throws Exception {
        CountDownLatch thirdAsked = new CountDownLatch(1);
        String slow = servers.start((question, byTcp) -> {
            secondAsked.await();
            thirdAsked.await();
            return LoopbackServers.found(question, 1);
        });
        String second = servers.start((question, byTcp) -> {
            secondAsked.countDown();
            return DnsResolver.reply(question, Rcode.NXDOMAIN, List.of());
        });
        String third = servers.start((question, byTcp) -> {
            thirdAsked.countDown();
            return DnsResolver.reply(question, Rcode.SERVFAIL, List.of());
        });
        assertThat(size(ask(Duration.ofMillis(100), NEVER, slow, second, third))).isOne();
    }

    @Test
    void theFirstServerDecidesThatANameDoesNotExist() throws Exception {
        assertThat(ask(NEVER, NEVER, servers.start(LoopbackServers.failing(Rcode.NXDOMAIN)), silent()).orElseThrow()
                .getRcode())
                .isEqualTo(Rcode.NXDOMAIN);
    }
}
