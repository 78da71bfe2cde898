package io.osmia.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads the Amazon Corretto Crypto Provider from the bundle's folder for this processor architecture. */
final class CorrettoLoader extends ClassLoader {

    private static final String PACKAGE = "com.amazon.corretto.crypto.provider.";

    /** System property for the folder into which the provider unpacks its library. */
    private static final String UNPACK_FOLDER = PACKAGE + "tmpdir";

    private final ClassLoader bundle;

    CorrettoLoader(ClassLoader bundle) {
        super("corretto", getPlatformClassLoader());
        this.bundle = bundle;
    }

    /** The provider leaves its unpacked library behind when loading fails, so it gets a folder that is deleted here. */
    Provider provider() throws IOException, ReflectiveOperationException {
        Class<? extends Provider> type = loadClass(PACKAGE + "AmazonCorrettoCryptoProvider").asSubclass(Provider.class);
        Path folder = Files.createTempDirectory("osmia-crypto");
        String former = System.setProperty(UNPACK_FOLDER, folder.toString());
        try {
            Provider provider = type.cast(type.getField("INSTANCE").get(null));
            if (type.getMethod("getLoadingError").invoke(provider) instanceof Throwable error) {
                throw new IOException(error.getMessage(), error);
            }
            // A self-test that fails later would make each signature fail.
            type.getMethod("assertHealthy").invoke(provider);
            return provider;
        } finally {
            System.getProperties().compute(UNPACK_FOLDER, (key, own) -> former);
            delete(folder);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    protected @Nullable URL findResource(String name) {
        return bundle.getResource("corretto/" + System.getProperty("os.arch") + "/" + name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        URL file = findResource(name.replace('.', '/') + ".class");
        if (file == null) {
            throw new ClassNotFoundException(name);
        }
        try (InputStream in = file.openStream()) {
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
