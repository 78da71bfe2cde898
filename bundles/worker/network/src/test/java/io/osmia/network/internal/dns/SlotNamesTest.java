package io.osmia.network.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.wire.osmia.NetworkFact;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotNamesTest {

    private final NetworkFact.Builder service = Facts.service("back", "db", "10.0.0.2", "db").toBuilder();

    private Zone zone() {
        return Zone.of(Facts.state(Facts.BACK, Facts.peer("back", "me", "10.0.0.9", "192.168.0.1"), service.build(),
                Facts.with(Facts.task("back", "t1", "db", "me", "10.0.0.6", true), task -> task.setHostname("db-1")))
                .joined().getFirst());
    }

    @Test
    void aSlotWithoutATaskHasItsKeptAddressOrAnEmptyAnswer() {
        service.getServiceBuilder().addSlotsBuilder().setHostname("db-1").setAddress("10.0.0.3");
        service.getServiceBuilder().addSlotsBuilder().setHostname("db-2").setAddress("10.0.0.4");
        service.getServiceBuilder().addSlotsBuilder().setHostname("db-3");

        assertThat(zone().find("db-1", "t1")).contains(List.of("10.0.0.6"));
        assertThat(zone().find("db-2", "t1")).contains(List.of("10.0.0.4"));
        assertThat(zone().find("db-3", "t1")).contains(List.of());
        assertThat(zone().find("db-4", "t1")).isEmpty();
    }

    @Test
    void aReverseLookUpGivesTheHostNameOnlyOnRequest() {
        assertThat(zone().name("10.0.0.6")).contains("t1.back");
        service.getServiceBuilder().setReverseHostnames(true);
        assertThat(zone().name("10.0.0.6")).contains("db-1");
    }
}
