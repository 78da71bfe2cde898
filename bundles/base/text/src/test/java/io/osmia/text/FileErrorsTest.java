package io.osmia.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileErrorsTest {

    @TempDir
    Path folder;

    private static String text(Path file) {
        return FileErrors.text(file, catchThrowableOfType(IOException.class, () -> Files.readAllBytes(file)));
    }

    @Test
    void theReasonIsSaidOnce() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        assertThat(text(folder.resolve("none"))).isEqualTo("there is no file " + folder.resolve("none"));
        assertThat(text(folder)).isEqualTo("cannot read " + folder + ": Is a directory");
        assertThat(text(file.resolve("below"))).isEqualTo("cannot read " + file + "/below: Not a directory");
        assertThat(FileErrors.text("key.pem", new AccessDeniedException("/root/key.pem")))
                .isEqualTo("this user may not read key.pem");
    }
}
