package io.osmia.itests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The inputs in {@code src/test/resources/fuzz}: those that the fuzzer starts from, and those that once failed. */
class FuzzInputsTest {

    @ParameterizedTest
    @EnumSource
    void eachInputIsAcceptedOrRefused(FuzzTarget target) throws IOException {
        try (Stream<Path> files =
                Files.list(Path.of("src/test/resources/fuzz", target.name().toLowerCase(Locale.ROOT)))) {
            assertThat(files).isNotEmpty().allSatisfy(
                    file -> assertThatCode(() -> target.read(Files.readAllBytes(file))).doesNotThrowAnyException());
        }
    }
}
