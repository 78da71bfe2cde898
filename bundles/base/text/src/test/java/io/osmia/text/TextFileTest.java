package io.osmia.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void unicodeIsReadWithAnyLineEndAndWithOrWithoutAMark(String name) throws IOException {
        for (String mark : List.of("", "\ufeff")) {
            assertThat(TextFile.text((mark + "a=ä\rb\r\n\nc\n").getBytes(Charset.forName(name))))
                    .isEqualTo("a=ä\nb\n\nc");
        }
    }

    @Test
    void aLineInLatin1LeavesTheOthersInUtf8() throws IOException {
        assertThat(TextFile.text(new byte[] {(byte) 0xe4, '\n', (byte) 0xc3, (byte) 0xa4})).isEqualTo("ä\nä");
    }

    @Test
    void binaryDataIsRefused() {
        assertThatThrownBy(() -> TextFile.text(new byte[] {'k', 0, 0, 0, 0, 0})).hasMessage("it is not a text file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1", "UTF-16", "x-UTF-16LE-BOM"})
    void aStreamIsReadLikeAFile(String encoding) throws IOException {
        TextFile.LineReader lines =
                TextFile.reader(new ByteArrayInputStream("Zürich\rb\r\n".getBytes(Charset.forName(encoding))));

        assertThat(lines.readLine()).isEqualTo("Zürich");
        assertThat(lines.readLine()).isEqualTo("b");
        assertThat(lines.readLine()).isNull();
    }
}
