package io.osmia.shell.internal.stack;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonParser;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import org.junit.jupiter.api.Test;

class MovePlanTest {

    private static final String ANONYMOUS = "ab".repeat(32);

    private static void check(String volume, String source, String target) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().setType(Mount.Type.VOLUME).setSource(source)
                .setTarget(target);
        MovePlan.checkMounts(spec.build(), new ComposeContainer(JsonParser.parseString("""
                {"Name": "/db-1", "Config": {"Labels": {}}, "Mounts": [{"Type": "volume", "Name": "%s", "Destination": "/data"}]}
                """.formatted(volume))));
    }

    @Test
    void aServiceHasToGetEachVolumeOfItsContainer() {
        assertThatCode(() -> check("s_data", "s_data", "/data/")).doesNotThrowAnyException();
        assertThatCode(() -> check(ANONYMOUS, "{{if eq .Task.Slot \"1\"}}" + ANONYMOUS + "{{end}}", "/data"))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check("s_data", "s_data-{{.Task.Slot}}", "/data"))
                .hasMessageContaining("s_data at /data");
        assertThatThrownBy(() -> check("s_data", "s_data", "/other")).hasMessageContaining("s_data at /data");
        assertThatThrownBy(() -> check(ANONYMOUS, "s_data", "/data")).hasMessageContaining(ANONYMOUS);
    }
}
