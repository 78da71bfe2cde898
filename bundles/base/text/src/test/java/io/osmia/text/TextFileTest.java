package io.osmia.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkStatesTheEncoding(String name) throws IOException {
        Charset charset = Charset.forName(name);

        assertThat(TextFile.text("\ufeffa=ä\rb\r\n\nc\n".getBytes(charset))).isEqualTo("a=ä\nb\n\nc");
        assertThat(TextFile.text("\ufeff\na".getBytes(charset))).isEqualTo("\na");
        assertThat(TextFile.text("\ufeff".getBytes(charset))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "ä", "a\ufffdb", "\ud83c\udfff"})
    void withoutAMarkItIsUtf8(String text) throws IOException {
        assertThat(TextFile.text(text.getBytes(UTF_8))).isEqualTo(text);
    }

    @Test
    void joinedFilesLoseEachMark() throws IOException {
        assertThat(TextFile.text("\ufeffa\n\ufeffb\n".getBytes(UTF_8))).isEqualTo("a\nb");
    }

    @ParameterizedTest
    @CsvSource({"0, ü", "1, ü", "2, PW=Zürich", "20000, PW=ä"})
    void latin1IsRefusedWithItsLineAndWithoutItsContent(int linesBefore, String line) {
        byte[] content = ("\r\n".repeat(linesBefore) + line).getBytes(ISO_8859_1);

        assertThatThrownBy(() -> TextFile.text(content)).isInstanceOf(EncodingException.class)
                .hasMessage("line " + (linesBefore + 1)
                        + ": this is not UTF-8; save it as UTF-8, or convert Latin-1 with 'iconv -f WINDOWS-1252 -t UTF-8'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aWideEncodingWithoutAMarkIsRefused(String name) {
        assertThatThrownBy(() -> TextFile.text("PW=Zürich\n".getBytes(Charset.forName(name))))
                .hasMessageStartingWith("line 1: the file contains a NUL").hasMessageContaining("iconv -f UTF-16LE");
    }

    @Test
    void damagedUtf16IsNotCalledLatin1() {
        byte[] whole = "a\nbc".getBytes(UTF_16);

        assertThatThrownBy(() -> TextFile.text(Arrays.copyOf(whole, whole.length - 1)))
                .hasMessage("line 2: this is not UTF-16BE, which the byte order mark states; save it as UTF-8");
    }

    @Test
    void aStreamOverTheLimitIsNotCut() throws IOException {
        String most = "ä".repeat(512);

        assertThat(TextFile.text(new ByteArrayInputStream(most.getBytes(UTF_8)), 1)).isEqualTo(most);
        assertThatThrownBy(() -> TextFile.text(new ByteArrayInputStream(("a" + most).getBytes(UTF_8)), 1))
                .hasMessage("it is larger than 1 KiB");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, ''", "UTF-8, a", "UTF-8, Zürich", "UTF-16, Zürich", "x-UTF-16LE-BOM, Zürich",
        "X-UTF-32LE-BOM, Zürich"})
    void aLineOfAStreamIsReturnedBeforeMoreArrives(String encoding, String line) throws IOException {
        InputStream in = slow((line + "\n").getBytes(Charset.forName(encoding)));

        assertThat(TextFile.reader(in).readLine()).isEqualTo(line);
    }

    @Test
    void theLinesBeforeAMalformedOneAreReturned() throws IOException {
        TextFile.LineReader lines = TextFile.reader(new ByteArrayInputStream("a\nü\n".getBytes(ISO_8859_1)));

        assertThat(lines.readLine()).isEqualTo("a");
        assertThatThrownBy(lines::readLine).hasMessageStartingWith("line 2: ");
    }

    /** Returns one byte at a time, and fails where a pipe would block. */
    private static InputStream slow(byte[] content) {
        return new InputStream() {
            private int next;

            @Override
            public int read() {
                assertThat(next).as("bytes read").isLessThan(content.length);
                return content[next++] & 0xff;
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                into[offset] = (byte) read();
                return 1;
            }
        };
    }
}
