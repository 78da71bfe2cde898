package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ResticVariablesTest {

    @Test
    void aPasswordInLatin1IsRefusedAndNotQuoted() {
        byte[] content = "RESTIC_REPOSITORY=/srv\nRESTIC_PASSWORD=s3cretü\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThatIllegalArgumentException().isThrownBy(() -> ResticVariables.of("secret backups", content))
                .withMessageStartingWith("secret backups, line 2: this is not UTF-8")
                .withMessageNotContaining("s3cret");
    }
}
