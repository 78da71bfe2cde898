package io.osmia.network.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.network.internal.facts.Facts;
import io.osmia.wire.osmia.NetworkFact;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoleNamesTest {

    @Test
    void onlyItsOwnStackFindsARoleByTheShortName() {
        NetworkFact.Builder service = Facts.service("back", "id", "10.0.0.2", "shop_pg", "pg").toBuilder();
        service.getServiceBuilder().setStack("shop").addRolesBuilder().setName("primary").setVirtualAddress("10.0.0.3");
        NameDirectory names =
                NameDirectory.of(Facts.state(Facts.BACK, Facts.peer("back", "me", "10.0.0.9", "192.168.0.1"),
                        service.build(), task("shop", "10.0.0.6"), task("blog", "10.0.0.7")).joined());

        assertThat(names.asker("10.0.0.6").orElseThrow().find("primary.pg")).contains(List.of("10.0.0.3"));
        assertThat(names.asker("10.0.0.7").orElseThrow().find("primary.pg")).isEmpty();
        assertThat(names.asker("10.0.0.7").orElseThrow().find("primary.shop_pg")).contains(List.of("10.0.0.3"));
    }

    private static NetworkFact task(String stack, String address) {
        return Facts.with(Facts.task("back", stack, stack, "me", address, true), task -> task.setStack(stack));
    }
}
