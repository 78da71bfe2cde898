package io.osmia.docker.api.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageNamesTest {

    private static JsonElement image(String tag) {
        return JsonParser.parseString("{\"Id\":\"sha256:0123456789abcdef\",\"RepoTags\":[\"" + tag + "\"]}");
    }

    @ParameterizedTest
    @CsvSource({
        "redis, true", "redis:7, true", "redis:6, false", "red, false", "re*:7, true", "/^red/, true", "/^edis/, false",
        "docker.io/library/redis, true", "0123456789ab, true", "sha256:0123456789ab, true", "123456789abc, false"
    })
    void anImageIsFoundUnderTheNameThatPodmanGivesIt(String value, boolean found) {
        assertThat(ImageNames.pattern(value).test(image("docker.io/library/redis:7"))).isEqualTo(found);
    }

    @Test
    void aPatternDoesNotBacktrack() {
        assertThat(ImageNames.pattern("*a".repeat(20) + "c").test(image("a".repeat(60)))).isFalse();
    }

    @Test
    void aPatternThatWouldFillTheMemoryIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> ImageNames.pattern("/((a{999}){1,999}){999,}/"))
                .withMessageContaining("too large");
    }
}
