package io.osmia.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * How a cluster behaves, told in the files of {@code src/test/resources/behaviour}. With {@code -Dosmia.behaviour.write=true} they
 * are written anew with what comes of them now: read the difference before you keep it.
 */
class BehaviourTest {

    @TestFactory
    List<DynamicTest> behaviour() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/behaviour"))) {
            return files.sorted()
                    .map(file -> dynamicTest(String.valueOf(file.getFileName()), () -> play(file)))
                    .toList();
        }
    }

    private static void play(Path file) throws IOException {
        String told = Files.readString(file);
        String played = Script.play(told);
        if (Boolean.getBoolean("osmia.behaviour.write")) {
            Files.writeString(file, played);
        }
        assertThat(played).isEqualTo(Boolean.getBoolean("osmia.behaviour.write") ? played : told);
    }
}
