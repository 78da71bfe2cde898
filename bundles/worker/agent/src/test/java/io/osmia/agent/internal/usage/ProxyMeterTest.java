package io.osmia.agent.internal.usage;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.RequestCounts;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProxyMeterTest {

    @Test
    void sumsTheLinesOfEachRouter() {
        String response = """
                HTTP/1.0 200 OK

                traefik_router_request_duration_seconds_sum{code="200",method="GET",protocol="http",router="a@file",service="s@file"} 1.5
                traefik_router_request_duration_seconds_sum{code="0",method="GET",protocol="websocket",router="a@file",service="s@file"} 900
                traefik_router_requests_total{code="200",method="GET",protocol="http",router="a@file",service="s@file"} 1.2e+06
                traefik_router_requests_total{code="499",method="POST",protocol="http",router="a@file",service="s@file"} 2
                traefik_router_requests_total{code="503",method="GET",protocol="http",router="a@file",service="s@file"} 3
                traefik_router_requests_total{code="500",method="GET",protocol="http",router="a@swarm",service="s@swarm"} 7
                """;

        assertThat(ProxyMeter.parse(response).orElseThrow().getRoutersMap()).containsExactly(
                Map.entry("a", RequestCounts.newBuilder().setRequests(1_200_005).setErrors(3).setAbandoned(2)
                        .setSeconds(1.5).build()));
    }

    @Test
    void anotherProgramHasNoCounters() {
        assertThat(ProxyMeter.parse("HTTP/1.0 404 Not Found\r\n\r\n")).isEmpty();
    }
}
