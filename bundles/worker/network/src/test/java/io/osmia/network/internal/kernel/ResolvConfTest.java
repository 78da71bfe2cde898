package io.osmia.network.internal.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ContainerSpec.DNSConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResolvConfTest {

    @Test
    void aTaskGetsTheMachinesSearchDomainsAndOptionsUnlessItsSpecHasOthers(@TempDir Path dir) throws IOException {
        Path file = Files.writeString(dir.resolve("resolv.conf"),
                "# gr\u00fc\u00dfe\r\nnameserver 10.0.0.2 # first\r\ndomain old.test\r\nsearch a.test . b.test\r\noptions ndots:5 timeout:3\r\n",
                StandardCharsets.ISO_8859_1);
        ResolvConf machine = ResolvConf.read(file);
        assertThat(machine.servers()).containsExactly("10.0.0.2");
        assertThat(machine.forTask(DNSConfig.getDefaultInstance()))
                .containsExactly("nameserver 127.0.0.11", "search a.test b.test", "options timeout:3 ndots:0");
        assertThat(machine.forTask(
                DNSConfig.newBuilder().addNameservers("10.9.9.9").addSearch("c.test").addOptions("ndots:2").build()))
                .containsExactly("nameserver 127.0.0.11", "search c.test", "options timeout:3 ndots:2");
    }
}
