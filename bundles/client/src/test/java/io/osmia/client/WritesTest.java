package io.osmia.client;

import static io.osmia.client.FakeManager.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Status;
import io.osmia.client.FakeManager.Fault;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WritesTest {

    private static final Status LOST_LEADERSHIP =
            Status.UNKNOWN.withDescription("raft: failed to process the request: node lost leader status");

    @AutoClose
    private final FakeManager manager = new FakeManager();
    private final ServiceCatalog services = manager.client().services();

    private void failNextWrite(boolean committed, Runnable afterwards) {
        manager.faults.add(new Fault(committed, committed ? Status.UNAVAILABLE : LOST_LEADERSHIP, afterwards));
    }

    private long addReplica() {
        return services.update("web", before -> spec("web", before.getReplicated().getReplicas() + 1))
                .service().getSpec().getReplicated().getReplicas();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachWriteTakesEffectOnceWhetherOrNotTheFailedAttemptWasCommitted(boolean committed) {
        failNextWrite(committed, () -> {});
        assertThat(services.create(spec("web", 1)).service()).isEqualTo(manager.services.get("id-web"));
        failNextWrite(committed, () -> {});
        assertThat(addReplica()).isEqualTo(2);
        failNextWrite(committed, () -> {});
        services.remove("web");
        assertThat(manager.services).isEmpty();
    }

    @Test
    void aRepeatedCreateDoesNotClaimAnObjectThatExistedBefore() {
        manager.store(spec("web", 1));
        failNextWrite(false, () -> {});
        assertThatThrownBy(() -> services.create(spec("web", 1))).hasMessage("ALREADY_EXISTS");
    }

    @Test
    void aRepeatedCreateDoesNotClaimTheObjectOfAFasterClient() {
        failNextWrite(false, () -> manager.store(spec("web", 7)));
        assertThatThrownBy(() -> services.create(spec("web", 1))).hasMessage("ALREADY_EXISTS");
    }

    @Test
    void aLostUpdateIsMadeAgainIfOnlyTheVersionHasChanged() {
        manager.store(spec("web", 1));
        failNextWrite(false, () -> manager.store(spec("web", 1)));
        assertThat(addReplica()).isEqualTo(2);
    }

    @Test
    void anUpdateWithAnUnknownOutcomeIsNotAppliedToTheSpecOfAnotherClient() {
        manager.store(spec("web", 1));
        failNextWrite(true, () -> manager.store(spec("web", 7)));
        assertThatThrownBy(this::addReplica).hasMessageStartingWith("ABORTED: the answer to the update of service");
        assertThat(services.get("web").getSpec().getReplicated().getReplicas()).isEqualTo(7);
    }

    @Test
    void retriesEndAfterTheirTimeAndRefusalsAreNotRepeated() {
        manager.faults.addAll(Collections.nCopies(100, new Fault(false, Status.UNAVAILABLE, () -> {})));
        assertThatThrownBy(() -> manager.client().retryingFor(Duration.ZERO).services().create(spec("web", 1)))
                .hasMessage("UNAVAILABLE");
        assertThat(manager.faults).hasSize(99);
        assertThatThrownBy(() -> services.create(spec("web", 1))).hasMessage("UNAVAILABLE");
        assertThat(manager.faults).hasSizeBetween(80, 90);

        manager.faults.addFirst(new Fault(false, Status.PERMISSION_DENIED, () -> {}));
        assertThatThrownBy(() -> services.create(spec("web", 1))).hasMessage("PERMISSION_DENIED");
    }

    @Test
    void aBuiltInKindIsNoKindOfResources() {
        assertThatThrownBy(() -> manager.client().resources("Service")).isInstanceOf(IllegalArgumentException.class);
    }
}
