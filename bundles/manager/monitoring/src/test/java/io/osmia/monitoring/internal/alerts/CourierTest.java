package io.osmia.monitoring.internal.alerts;

import io.osmia.api.notification.DeliveryException;
import io.osmia.api.notification.Problem;
import io.osmia.model.Ownership;
import io.osmia.monitoring.internal.ProblemMessages;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Acknowledgement;
import io.osmia.wire.osmia.Alert;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import static org.assertj.core.api.Assertions.assertThat;

class CourierTest {

    private static final Alert ALERT =
            Alert.newBuilder().setName("ops").setWait(Times.of(Duration.ofMinutes(1))).build();

    private Instant now = Instant.ofEpochSecond(1_800_000_000L);
    private final LocalStore store = new LocalStore(() -> now);
    private final List<Concern> problems = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();
    private DeliveryException refusal;
    private int attempts;
    private long term;
    private Courier courier = newLeader(ALERT);

    private Courier newLeader(Alert alert) {
        store.requireTerm(++term);
        return new Courier("id", alert, store, () -> now, (_, news, events) -> {
            attempts++;
            if (refusal != null) {
                throw refusal;
            }
            messages.add("+" + news.begun().size() + " -" + news.ended().size()
                    + (news.superseded().isEmpty() ? "" : " risen")
                    + (events.isEmpty() ? "" : " events " + events.size()));
        });
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void begin(String name) {
        problems.add(ProblemMessages.of(Problem.warning("odd", "service", name, name, "")).toBuilder()
                .setSince(Times.of(now))
                .build());
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            courier.tick(new Courier.Leading(term, problems, false), List.of());
        }
    }

    @Test
    void anEffectIsSentOnlyWhenItOutlastsItsCause() {
        begin("cause");
        begin("effect");
        problems.set(1, problems.get(1).toBuilder().setCausedBy(problems.getFirst().getKey()).build());
        pass(100);
        assertThat(messages).containsExactly("+1 -0");
        problems.removeFirst();
        pass(100);
        assertThat(messages).containsExactly("+1 -0", "+1 -0", "+0 -1");
    }

    @Test
    void aReceiverOfOneStackAlsoGetsTheProblemsOfNodes() {
        courier = newLeader(ALERT.toBuilder().addStacks("shop").build());
        for (String stack : List.of("shop", "staging")) {
            Service.Builder service = Service.newBuilder().setId(stack + "_web");
            service.getSpecBuilder().getAnnotationsBuilder().setName(service.getId()).putLabels(Ownership.STACK_LABEL,
                    stack);
            store.update(term, tx -> tx.create(Table.SERVICES, service.build()));
            begin(service.getId());
            problems.add(ProblemMessages.of(Problem.warning("odd", "stack", stack, stack, "")));
        }
        problems.add(ProblemMessages.of(Problem.warning("odd", "node", "a", "a", "")));
        problems.replaceAll(problem -> problem.toBuilder().setSince(Times.of(now)).build());
        pass(100);
        assertThat(messages).containsExactly("+3 -0");
    }

    @Test
    void aNodeThatTakesFiftyServicesIsOneMessageAndItsReturnAnother() {
        for (int i = 0; i <= 50; i++) {
            begin("p" + i);
            pass(i % 5 == 0 ? 1 : 0);
        }
        pass(48);
        assertThat(messages).isEmpty();
        pass(100);
        while (!problems.isEmpty()) {
            problems.removeFirst();
            pass(problems.size() % 5 == 0 ? 1 : 0);
        }
        pass(100);
        assertThat(messages).containsExactly("+51 -0", "+0 -51");
        assertThat(store.view().count(Table.RESOURCES)).isZero();
    }

    @Test
    void aNewLeaderAtAnyMomentNeitherRepeatsNorLoses() {
        for (int change = 0; change < 100; change++) {
            messages.clear();
            begin("web");
            for (int second = 0; second < 120; second++) {
                courier = second == change ? newLeader(ALERT) : courier;
                if (second == 80) {
                    problems.clear();
                }
                pass(1);
            }
            assertThat(messages).as("new leader after %d s", change).containsExactly("+1 -0", "+0 -1");
        }
    }

    @Test
    void aReceiverThatWasAwayHearsOfABoundedNumberOfProblemsThatHaveEndedMeanwhile() {
        refusal = new DeliveryException("status 500");
        IntStream.range(0, 300).forEach(i -> begin("p" + i));
        pass(240);
        assertThat(attempts).isEqualTo(8);
        assertThat(courier.problem(false).orElseThrow().cause()).contains("status 500");
        problems.clear();
        refusal = null;
        courier = newLeader(ALERT);
        pass(60);
        assertThat(messages).containsExactly("+200 -0", "+0 -200");
    }

    @Test
    void pingsKeepThePauseThatTheReceiverAsksFor() {
        courier = newLeader(ALERT.toBuilder().setPing(Times.of(Duration.ofSeconds(10))).build());
        pass(30);
        assertThat(messages).hasSize(3);
        refusal = new DeliveryException("status 429", Duration.ofSeconds(300));
        pass(300);
        assertThat(attempts).isEqualTo(4);
        refusal = null;
        pass(1);
        assertThat(courier.error()).isEmpty();
    }

    @Test
    void shortAcknowledgedAndUnwantedProblemsAreNotSent() {
        begin("short");
        begin("known");
        problems.add(
                problems.removeLast().toBuilder().setAcknowledgement(Acknowledgement.getDefaultInstance()).build());
        pass(59);
        problems.removeFirst();
        pass(100);
        courier = newLeader(ALERT.toBuilder().setCriticalOnly(true).build());
        begin("warning");
        pass(100);
        assertThat(messages).isEmpty();
    }

    @Test
    void eachLastingRiseAndFallIsSentOnce() {
        begin("web");
        pass(70);
        passAs(Concern.Severity.CRITICAL, 20);
        passAs(Concern.Severity.WARNING, 70);
        assertThat(messages).containsExactly("+1 -0");
        refusal = new DeliveryException("status 500");
        passAs(Concern.Severity.CRITICAL, 70);
        refusal = null;
        courier = newLeader(ALERT);
        passAs(Concern.Severity.WARNING, 20);
        passAs(Concern.Severity.CRITICAL, 70);
        assertThat(messages).containsExactly("+1 -0", "+1 -0 risen");
        passAs(Concern.Severity.WARNING, 100);
        assertThat(messages).endsWith("+1 -0 risen", "+0 -1", "+1 -0");
        passAs(Concern.Severity.CRITICAL, 70);
        problems.clear();
        pass(20);
        assertThat(messages).containsExactly("+1 -0", "+1 -0 risen", "+0 -1", "+1 -0", "+1 -0 risen", "+0 -1");
    }

    private void passAs(Concern.Severity severity, int seconds) {
        problems.replaceAll(problem -> problem.toBuilder().setSeverity(severity).build());
        pass(seconds);
    }

    @Test
    void aFloodOfEventsIsCutToTheLatest() {
        courier = newLeader(ALERT.toBuilder().setEvents(true).build());
        IntStream.range(0, 300).forEach(
                i -> store.update(term, tx -> tx.create(Table.NODES, Node.newBuilder().setId("n" + i).build())));
        pass(5);
        assertThat(messages).containsExactly("+0 -0 events 200");
    }
}
