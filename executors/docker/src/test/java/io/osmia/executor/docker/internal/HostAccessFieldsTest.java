package io.osmia.executor.docker.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.HostAccess;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Requests for host access that cannot run in tests, because the test machines lack the device or the engine. */
class HostAccessFieldsTest {

    @Test
    void gpusAndHostAccessLabelsAreDeviceRequests() {
        ObjectNode host = Engine.JSON.createObjectNode();
        HostAccessFields.put(host,
                new HostAccess(List.of(), List.of("a.b/c=0"), List.of("GPU-1"), false, 0, false, false));

        assertThat(host.toString().replace('"', '\''))
                .isEqualTo("{'DeviceRequests':[{'Driver':'cdi','DeviceIDs':['a.b/c=0']},"
                        + "{'Driver':'nvidia','DeviceIDs':['GPU-1'],'Capabilities':[['gpu']]}]}");
    }
}
