package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.wire.swarmkit.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rule 6.15.13. */
class GenericResourcesTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "''; ''", "apple=3; apple=3", "apple=red,apple=blue; apple=red, apple=blue",
        " apple = red , pear=2,apple=blue; apple=red, apple=blue, pear=2", "apple=0; apple=0", "apple=a=b; apple=a=b"
    })
    void aKindHasANumberOrNames(String given, String text) {
        assertThat(GenericResources.text(Resources.newBuilder().addAllGeneric(GenericResources.parse(given)).build()))
                .isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "apple=red,apple=3; apple takes one number or several names, not [red, 3]",
        "apple=3,apple=4; apple takes one number or several names, not [3, 4]",
        "apple=red,apple=red; apple has a name twice: [red, red]",
        "apple=-1; apple needs a count of 0 or more, not -1",
        "apple; 'apple' is not KIND=NUMBER or KIND=NAME",
        "=3; '=3' is not KIND=NUMBER or KIND=NAME",
        "apple=; 'apple=' is not KIND=NUMBER or KIND=NAME",
        "apple=1,; '' is not KIND=NUMBER or KIND=NAME"
    })
    void anythingElseIsRefused(String given, String why) {
        assertThatThrownBy(() -> GenericResources.parse(given))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(why);
    }

    @ParameterizedTest
    @CsvSource("apple=99999999999999999999")
    void aNumberBeyondAllBoundsIsRefused(String given) {
        assertThatThrownBy(() -> GenericResources.parse(given)).isInstanceOf(IllegalArgumentException.class);
    }
}
