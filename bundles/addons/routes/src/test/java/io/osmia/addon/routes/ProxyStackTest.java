package io.osmia.addon.routes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class ProxyStackTest {

    @Test
    void aChangeOfTheShippedStackRaisesItsRevision() throws IOException {
        String stack = Files.readString(Path.of("src/main/resources/io/osmia/addon/routes/stack.yml"));
        CRC32 checksum = new CRC32();
        checksum.update(stack.replaceAll("#.*|\\s", "").getBytes(UTF_8));

        assertThat(stack).contains("routes.revision: \"" + ProxyStack.REVISION + "\"");
        assertThat(ProxyStack.REVISION + " " + checksum.getValue())
                .as("raise the revision, so that clusters learn of the change").isEqualTo("3 2963805103");
    }
}
