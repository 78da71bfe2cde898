package io.osmia.network.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.network.internal.facts.NetworkState;
import io.osmia.network.internal.kernel.ResolvConf;
import io.osmia.wire.osmia.NetworkFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

@Timeout(60)
class DnsResolverTest {

    private static final String ASKER = "10.0.0.4";
    private static final String STRANGER = "10.2.0.4";
    private static final String REMOTE = "10.0.0.5";

    private final LoopbackServers servers = new LoopbackServers();
    private final NetworkState state = Facts.state(
            Facts.BACK,
            Facts.peer("back", "me", "10.0.0.3", "192.168.0.1"),
            Facts.service("back", "web", "10.0.0.2", "web", "Shop"),
            Facts.task("back", "asker", "ask", "me", ASKER, true),
            Facts.task("back", "remote", "ask", "other", REMOTE, true),
            Facts.network("secret", 5000, "10.2.0.0/24"),
            Facts.peer("secret", "me", "10.2.0.9", "192.168.0.1"),
            Facts.task("secret", "stranger", "x", "me", STRANGER, true),
            Facts.INGRESS,
            Facts.peer("ingress", "me", "10.1.0.9", "192.168.0.1"),
            Facts.task("ingress", "stranger", "x", "me", "10.1.0.4", true));

    @TempDir
    private Path dir;

    DnsResolverTest() throws IOException {}

    @BeforeEach
    void aServiceOfManyTasksAndANameServerOfTheLan() throws IOException {
        for (int i = 10; i < 110; i++) {
            state.learn(Facts.news(Facts.task("back", "t" + i, "web", "me", "10.0.0." + i, true)));
        }
        String server =
                servers.start((question, byTcp) -> question.getQuestion().getName().toString().endsWith("b.test.")
                        ? LoopbackServers.found(question,
                                question.getQuestion().getName().toString().startsWith("many") ? 200 : 1)
                        : DnsResolver.reply(question, Rcode.NXDOMAIN, List.of()));
        Files.writeString(dir.resolve("resolv.conf"), "nameserver " + server + "\nsearch a.test b.test\n");
        Files.writeString(dir.resolve("hosts"), "127.0.1.1 self\n192.168.7.7 nas.example nas # old\n");
    }

    @AfterEach
    void end() throws Exception {
        servers.close();
    }

    private byte[] answer(byte[] question, String from, boolean whole) throws InterruptedException {
        Duration patience = Duration.ofSeconds(30);
        DnsResolver answers = new DnsResolver(
                new ExternalResolver(dir.resolve("resolv.conf"), dir.resolve("hosts"),
                        new UpstreamDns(servers.port(), patience, patience)));
        answers.know(NameDirectory.of(state.joined()));
        return answers.respond(question, from, whole);
    }

    private Message ask(String name, int type, String from, boolean whole) throws Exception {
        Message question = LoopbackServers.question(name, type);
        byte[] wire = answer(question.toWire(), from, whole);
        assertThat(wire.length).isLessThanOrEqualTo(whole ? Message.MAXLENGTH : 512);
        Message answer = new Message(wire);
        assertThat(answer.getHeader().getID()).isEqualTo(question.getHeader().getID());
        return answer;
    }

    private static List<String> records(Message answer) {
        return answer.getSection(Section.ANSWER).stream().map(Record::rdataToString).toList();
    }

    private List<String> addresses(String name) throws Exception {
        return records(ask(name, Type.A, ASKER, true));
    }

    @Test
    void namesAndAliasesAreThoseOfTheAskersNetworks() throws Exception {
        for (String name : List.of("web", "SHOP", "web.back")) {
            assertThat(addresses(name)).as(name).containsExactly("10.0.0.2");
        }
        assertThat(addresses("tasks.shop.Back")).hasSize(100);
        assertThat(ask("web", Type.A, STRANGER, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void theMachinesHostsComeAfterServicesAndTheServersOfASpec() throws Exception {
        Files.writeString(dir.resolve("hosts"), "192.168.7.7 nas web one.b.test\n");
        assertThat(addresses("web")).containsExactly("10.0.0.2");
        assertThat(addresses("one.b.test")).containsExactly("192.168.7.7");

        List<String> own = ResolvConf.read(dir.resolve("resolv.conf")).servers();
        state.learn(Facts.news(Facts.with(Facts.task("back", "remote", "ask", "other", REMOTE, true),
                task -> task.addAllNameServers(own).addSearch("a.test"))));
        assertThat(records(ask("nas", Type.A, REMOTE, true))).containsExactly("192.168.7.7");
        assertThat(records(ask("one.b.test", Type.A, REMOTE, true))).singleElement().isNotEqualTo("192.168.7.7");
    }

    @Test
    void aNameWithoutSuchAnAddressIsKnownAllTheSame() throws Exception {
        Message answer = ask("web", Type.AAAA, ASKER, false);
        assertThat(answer.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(records(answer)).isEmpty();
    }

    private static NetworkFact db(String id, String address, boolean serving, boolean leaving) {
        return Facts.with(Facts.task("back", id, "db", "me", address, serving),
                task -> task.setName("db.1." + id).setHostname("DB-1").setLeaving(leaving));
    }

    @Test
    void aHostNameStandsForTheTaskThatServesElseForTheOneThatStarts() throws Exception {
        state.learn(Facts.news(db("old", "10.0.0.200", true, false), db("new", "10.0.0.201", false, false)));
        assertThat(addresses("db-1")).containsExactly("10.0.0.200");
        state.learn(Facts.news(db("old", "10.0.0.200", false, true)));
        assertThat(addresses("db-1.back")).containsExactly("10.0.0.201");
        assertThat(addresses("db.1.old")).containsExactly("10.0.0.200");
        assertThat(records(ask("201.0.0.10.in-addr.arpa", Type.PTR, ASKER, false))).containsExactly("db.1.new.back.");
        assertThat(ask("250.0.0.10.in-addr.arpa", Type.PTR, ASKER, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void tasksThatStartAreListedOnRequest() throws Exception {
        NetworkFact.Builder service = Facts.service("back", "db", "", "db").toBuilder();
        state.learn(Facts.news(service.build(), db("old", "10.0.0.200", false, true),
                db("new", "10.0.0.201", false, false)));
        assertThat(addresses("tasks.db")).isEmpty();
        service.getServiceBuilder().setListStarting(true);
        state.learn(Facts.news(service.build()));
        assertThat(addresses("tasks.db")).containsExactly("10.0.0.201");
        assertThat(addresses("db")).isEmpty();
    }

    @Test
    void aTruncatedAnswerHasAsManyAddressesAsFit() throws Exception {
        for (String name : List.of("tasks.web", "manya.b.test")) {
            Message packet = ask(name, Type.A, ASKER, false);
            assertThat(packet.getHeader().getFlag(Flags.TC)).isTrue();
            assertThat(records(packet)).as(name).hasSize(30);
        }
        assertThat(addresses("many.b.test")).hasSize(200);
    }

    @Test
    void outerNamesResolveAsOnTheMachine() throws Exception {
        assertThat(addresses("wiki")).containsExactly("wiki.b.test.", "192.168.0.1");
        assertThat(addresses("NAS")).containsExactly("192.168.7.7");
        assertThat(addresses("self")).doesNotContain("127.0.1.1");
        assertThat(ask("x.example", Type.A, ASKER, false).getRcode()).isEqualTo(Rcode.NXDOMAIN);
        assertThat(ask("wiki.b.test", Type.A, STRANGER, false).getRcode()).as("internal, with a port")
                .isEqualTo(Rcode.NXDOMAIN);
    }

    @Test
    void aSpareAndAServerThatDoesNotKnowTheAskerDenyNoName() throws Exception {
        assertThat(records(ask("web", Type.A, REMOTE, false))).containsExactly("10.0.0.2");
        assertThat(ask("x.example", Type.A, REMOTE, false).getRcode()).isEqualTo(Rcode.SERVFAIL);
        assertThat(ask("web", Type.A, "10.0.0.250", false).getRcode()).isEqualTo(Rcode.SERVFAIL);
    }

    @Test
    void aPacketThatIsNoQuestionGetsNoAnswer() throws Exception {
        assertThat(answer(new byte[] {1, 2, 3}, ASKER, false)).isEmpty();
    }

    private static NetworkFact ofStack(String stack, NetworkFact fact) {
        return fact.hasService() ? fact.toBuilder().setService(fact.getService().toBuilder().setStack(stack)).build()
                : Facts.with(fact, task -> task.setStack(stack));
    }

    @Test
    void anotherStackHidesNoNameOfTheAskersStack() throws Exception {
        state.learn(Facts.news(ofStack("bank", Facts.task("back", "asker", "ask", "me", ASKER, true)),
                ofStack("bank", Facts.task("secret", "asker", "ask", "me", "10.2.0.5", true)),
                ofStack("shop", Facts.service("back", "shop_db", "10.0.0.200", "db", "cache", "queue")),
                ofStack("bank", Facts.service("back", "bank_cache", "10.0.0.201", "cache")),
                ofStack("bank", Facts.service("secret", "bank_db", "10.2.0.200", "db"))));

        assertThat(addresses("db")).containsExactly("10.2.0.200");
        assertThat(addresses("cache")).containsExactly("10.0.0.201");
        assertThat(addresses("queue")).containsExactly("10.0.0.200");
        assertThat(records(ask("200.0.0.10.in-addr.arpa", Type.PTR, ASKER, false))).containsExactly("db.back.");
    }
}
