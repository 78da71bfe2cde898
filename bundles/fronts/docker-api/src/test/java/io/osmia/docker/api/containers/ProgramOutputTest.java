package io.osmia.docker.api.containers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProgramOutputTest {

    private static final String FIRST = frame(1, "hello\n");
    private static final String SECOND = frame(2, "world\n");

    private static String frame(int stream, String text) {
        return (char) stream + "\0\0\0\0\0\0" + (char) text.length() + text;
    }

    /** The client's bytes when the output arrives in pieces of this size, and fails at its end. */
    private static String failing(String output, int piece, boolean multiplexed) throws IOException {
        ByteArrayOutputStream client = new ByteArrayOutputStream();
        ProgramOutput passed = new ProgramOutput(client, multiplexed);
        for (int done = 0; done < output.length(); done += piece) {
            passed.write(output.getBytes(ISO_8859_1), done, Math.min(piece, output.length() - done));
        }
        passed.fail("gone");
        return client.toString(ISO_8859_1);
    }

    @Test
    void theErrorIsAFrameOfItsOwnWhereverTheOutputBreaksOff() throws IOException {
        String error = frame(3, "gone");
        for (int piece = 1; piece <= 30; piece++) {
            assertThat(failing(FIRST + SECOND, piece, true)).isEqualTo(FIRST + SECOND + error);
            assertThat(failing(FIRST + SECOND.substring(0, 5), piece, true)).isEqualTo(FIRST + error);
            assertThat(failing(FIRST + SECOND.substring(0, 10), piece, true))
                    .isEqualTo(FIRST + frame(2, "wo   \n") + error);
        }
    }

    @Test
    void aTerminalGetsTheErrorAsALine() throws IOException {
        assertThat(failing("$ ", 1, false)).isEqualTo("$ \r\ngone\r\n");
    }
}
