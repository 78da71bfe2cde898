package io.osmia.executor.podman.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.api.executor.HostAccess;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A request for host access that cannot run in tests, because the test machines lack the device. */
class HostAccessFieldsTest {

    @Test
    void aGpuIsACdiName() {
        JsonObject request = new JsonObject();
        HostAccessFields.addTo(request,
                new HostAccess(List.of(), List.of("a.b/c=0"), List.of("GPU-1"), false, 0, false, false));

        assertThat(request)
                .isEqualTo(JsonParser.parseString("{devices:[{path:'a.b/c=0'},{path:'nvidia.com/gpu=GPU-1'}]}"));
    }
}
