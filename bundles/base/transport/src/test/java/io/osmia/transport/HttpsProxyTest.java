package io.osmia.transport;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.ProxyAdvice;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpsProxyTest {

    @ParameterizedTest
    @CsvSource({"https://ca.example/dir,HTTP", "https://notcorp.example,HTTP", "https://11.0.0.1,HTTP",
        "https://vault:1,HTTP",
        "https://id.CORP.example,DIRECT", "https://10.1.2.3:8200,DIRECT", "https://vault:8200,DIRECT",
        "https://[::1]:1,DIRECT",
        "https://127.0.0.2,DIRECT", "http://ca.example,DIRECT", "socket://ca.example:25,DIRECT"})
    void httpsTakesTheProxyUnlessItsHostIsExcepted(URI uri, Proxy.Type type) {
        assertThat(HttpsProxy
                .of(Map.of("https_proxy", "http://proxy.example:3128/", "NO_PROXY",
                        ".corp.example, 10.0.0.0/8,vault:8200"))
                .select(uri)).extracting(Proxy::type).containsExactly(type);
    }

    @Test
    void onlyARequestThroughTheProxyGetsAdvice() {
        ProxySelector former = ProxySelector.getDefault();
        ProxySelector.setDefault(HttpsProxy.of(Map.of("HTTPS_PROXY", "proxy.example", "NO_PROXY", "vault")));
        try {
            assertThat(ProxyAdvice.of("https://ca.example/dir")).contains("add ca.example to NO_PROXY");
            assertThat(List.of("https://vault", "http://ca.example", "no url")).map(ProxyAdvice::of).containsOnly("");
        } finally {
            ProxySelector.setDefault(former);
        }
    }
}
