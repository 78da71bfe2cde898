package io.osmia.model;

import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.UnsupportedRecipientStanzaException;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Streams in the binary format of <a href="https://age-encryption.org/v1">age</a>. */
public final class AgeFile {

    static final byte[] START = "age-encryption.org/v1".getBytes(StandardCharsets.US_ASCII);
    private static final int BUFFER = 1 << 16;

    private AgeFile() {}

    /** None of the identities is a recipient of the file. */
    public static final class WrongKeyException extends IOException {
        private static final long serialVersionUID = 1L;

        WrongKeyException() {
            super("the file is encrypted with a different key");
        }
    }

    /** Closing the result completes the file, and leaves {@code out} open. */
    public static OutputStream encrypting(OutputStream out, List<AgeKey> recipients) throws IOException {
        OutputStream keptOpen = new BufferedOutputStream(out, BUFFER) {
            @Override
            public void close() throws IOException {
                flush();
            }
        };
        try {
            List<RecipientStanzaWriter> writers = new ArrayList<>();
            for (AgeKey recipient : recipients) {
                writers.add(recipient.writer());
            }
            return Channels.newOutputStream(
                    new StandardEncryptingChannelFactory().newEncryptingChannel(Channels.newChannel(keptOpen),
                            writers));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot encrypt: " + e.getMessage(), e);
        }
    }

    /** The content of a file, which is decrypted if it is one of age. Reading fails where it is damaged or cut off. */
    public static InputStream open(Path file, List<AgeKey> identities) throws IOException {
        return new BufferedInputStream(isEncrypted(file) ? decrypting(file, identities) : Files.newInputStream(file),
                BUFFER);
    }

    private static boolean isEncrypted(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(START.length), START);
        }
    }

    private static InputStream decrypting(Path file, List<AgeKey> identities) throws IOException {
        for (AgeKey identity : identities) {
            FileChannel channel = FileChannel.open(file);
            try {
                return explainingFailures(Channels.newInputStream(
                        new StandardDecryptingChannelFactory().newDecryptingChannel(channel,
                                List.of(identity.reader()))));
            } catch (UnsupportedRecipientStanzaException otherKey) {
                channel.close();
            } catch (GeneralSecurityException | IOException | RuntimeException e) { // the library reads past a short header
                channel.close();
                throw damaged(e);
            }
        }
        throw new WrongKeyException();
    }

    private static InputStream explainingFailures(InputStream content) {
        return new FilterInputStream(content) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                try {
                    return super.read(into, offset, length);
                } catch (IOException e) {
                    throw damaged(e);
                }
            }
        };
    }

    private static IOException damaged(Exception cause) {
        return new IOException("the file is damaged or truncated", cause);
    }
}
