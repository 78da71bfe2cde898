package io.osmia.plugins.internal.jar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.wire.osmia.JarUpload;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncomingJarsTest {

    @TempDir
    private Path dir;

    private final IncomingJars jars = new IncomingJars(() -> Files.createTempFile(dir, "", ""));

    private IncomingJars.Part send(long offset, String text) throws Exception {
        IncomingJars.Part part = jars.open(JarUpload.newBuilder().setId("upload").setOffset(offset)
                .setDigest(JarReader.sha256("abcdef".getBytes(StandardCharsets.UTF_8))).build());
        part.append(ByteString.copyFromUtf8(text));
        return part;
    }

    @Test
    void lateBytesOfABrokenCallDoNoHarmAndTheJarIsTakenOnce() throws Exception {
        IncomingJars.Part broken = send(0, "ab");
        IncomingJars.Part next = send(jars.size("upload"), "cdef");
        broken.append(ByteString.copyFromUtf8("cd"));
        broken.suspend();

        assertThat(next.complete()).hasContent("abcdef");
        assertThat(jars.size("upload")).isZero();
        assertThatThrownBy(broken::complete).hasMessageContaining("wrong digest");
    }

    @Test
    void aJarWithAGapOrOtherBytesIsRefused() throws Exception {
        send(0, "ab").suspend();
        assertThatThrownBy(() -> send(3, "def")).hasMessageContaining("start of the jar is missing");
        assertThatThrownBy(send(2, "CDEF")::complete).hasMessageContaining("wrong digest");
        assertThat(dir).isEmptyDirectory();
    }
}
