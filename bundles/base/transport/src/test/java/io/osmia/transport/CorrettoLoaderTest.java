package io.osmia.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CorrettoLoaderTest {

    @Test
    void aLibraryThatCannotBeLoadedIsReportedAndLeavesNoFiles() {
        String own = System.getProperty("os.arch");
        ClassLoader otherArchitecture = new ClassLoader(getClass().getClassLoader()) {
            @Override
            public URL getResource(String name) {
                return super.getResource(name.replace(own, own.equals("amd64") ? "aarch64" : "amd64"));
            }
        };

        IOException failure = catchThrowableOfType(IOException.class, new CorrettoLoader(otherArchitecture)::provider);

        Path library = Path.of(failure.getMessage().split(":")[0]);
        assertThat(library.toString()).endsWith(".so");
        assertThat(library.getParent().getParent()).doesNotExist();
        assertThat(System.getProperties().stringPropertyNames()).noneMatch(name -> name.contains("corretto"));
    }
}
