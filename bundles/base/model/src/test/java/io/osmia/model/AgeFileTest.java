package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code ClusterBackupsIT} compares the format with the program age. */
class AgeFileTest {

    private final AgeKey key = AgeKey.ofUnlockKey(new byte[32]);

    @TempDir
    Path dir;

    private byte[] sealed(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = AgeFile.encrypting(bytes, List.of(key.toRecipient()))) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private byte[] opened(byte[] file) throws IOException {
        try (InputStream in = AgeFile.open(Files.write(dir.resolve("file"), file),
                AgeKey.identities("# comment\r\n" + key.identityText()))) {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_535, 65_536, 65_537, 131_072})
    void contentComesBackAtTheBordersOfChunks(int length) throws IOException {
        byte[] content = new byte[length];
        new Random(1).nextBytes(content);
        assertThat(opened(sealed(content))).isEqualTo(content);
    }

    @Test
    void everyChangedByteAndEveryCutIsNoticed() throws IOException {
        byte[] whole = sealed(new byte[3]);
        for (int at = AgeFile.START.length; at < whole.length; at++) {
            byte[] cut = Arrays.copyOf(whole, at);
            byte[] changed = whole.clone();
            changed[at] ^= 1;
            assertThatThrownBy(() -> opened(cut)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> opened(changed)).isInstanceOf(IOException.class);
        }
        byte[] twoChunks = sealed(new byte[65_537]);
        assertThatThrownBy(() -> opened(Arrays.copyOf(twoChunks, twoChunks.length - 17)))
                .hasMessageContaining("truncated");
    }

    @Test
    void eachRecipientOpensTheFileAndNoOtherKey() throws IOException {
        AgeKey second = AgeKey.newIdentity();
        AgeKey stranger = AgeKey.newIdentity();
        Path file = dir.resolve("file");
        try (OutputStream plain = Files.newOutputStream(file);
                OutputStream out = AgeFile.encrypting(plain, List.of(key.toRecipient(), second.toRecipient()))) {
            out.write('x');
        }

        for (AgeKey recipient : List.of(key, second)) {
            try (InputStream in = AgeFile.open(file, List.of(stranger, recipient))) {
                assertThat(in).hasContent("x");
            }
        }
        assertThatThrownBy(() -> AgeFile.open(file, List.of(stranger))).isInstanceOf(AgeFile.WrongKeyException.class);
    }

    @Test
    void aSecretOrMistypedKeyIsNoRecipientAndIsNotShown() {
        for (String text : List.of(key.identityText(), "age1" + "q".repeat(58))) {
            assertThatThrownBy(() -> AgeKey.recipient(text)).hasMessageContaining("public key")
                    .hasMessageNotContaining(text);
        }
    }
}
