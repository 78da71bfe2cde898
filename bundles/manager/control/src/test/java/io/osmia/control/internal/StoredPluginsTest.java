package io.osmia.control.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Any;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.machine.LocalStore;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.swarmkit.Resource;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StoredPluginsTest {

    private static final long TERM = 1;

    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final AtomicInteger ids = new AtomicInteger();
    private final StoredPlugins plugins = new StoredPlugins(store, () -> "id" + ids.incrementAndGet());

    private static DesiredPlugin plugin(String name, String version) {
        return DesiredPlugin.newBuilder().setSymbolicName(name).setVersion(version).build();
    }

    @Test
    void thereIsOneEntryForEachPlugin() {
        assertThat(plugins.list()).isEmpty();
        assertThat(plugins.put(TERM, plugin("acme", "1.0.0"))).isEmpty();
        assertThat(plugins.put(TERM, plugin("other", "3.0.0"))).isEmpty();
        assertThat(plugins.put(TERM, plugin("acme", "2.0.0"))).isEmpty();
        assertThat(plugins.list()).containsExactlyInAnyOrder(plugin("acme", "2.0.0"), plugin("other", "3.0.0"));
    }

    @Test
    void aResourceThatAClientHasSpoiltIsPassedOver() {
        plugins.put(TERM, plugin("acme", "1.0.0"));
        plugins.put(TERM, plugin("other", "3.0.0"));
        store.update(TERM, tx -> {
            Resource first = tx.find(Table.RESOURCES, By.ALL).getFirst();
            return tx.update(Table.RESOURCES, first.toBuilder().setPayload(Any.pack(first)).build());
        });
        assertThat(plugins.list()).hasSize(1);
    }
}
