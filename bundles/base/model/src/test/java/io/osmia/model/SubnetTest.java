package io.osmia.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubnetTest {

    private static final Subnet NET = Subnet.parse("10.0.1.0/24").orElseThrow();

    @Test
    void textAndNumbersAreTheSame() {
        assertThat(NET).hasToString("10.0.1.0/24");
        assertThat(NET.size()).isEqualTo(256);
        assertThat(Subnet.text(NET.firstHost())).isEqualTo("10.0.1.1");
        assertThat(NET.with(NET.lastHost())).isEqualTo("10.0.1.254/24");
        assertThat(Subnet.address("255.255.255.255/8")).hasValue(0xFFFF_FFFFL);
        assertThat(Subnet.around("10.0.1.77/24")).contains(NET);
        assertThat(Subnet.withoutBits("10.0.1.77/24")).isEqualTo("10.0.1.77");
        assertThat(Subnet.withoutBits("10.0.1.77")).isEqualTo("10.0.1.77");
        assertThat(Subnet.parse("0.0.0.0/0").orElseThrow().last()).isEqualTo(0xFFFF_FFFFL);
        assertThat(Subnet.parse("10.0.0.4/31").orElseThrow().lastHost())
                .isEqualTo(Subnet.address("10.0.0.5").orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "", "10.0.1.0", "10.0.1/24", "10.0.1.0/33", "10.0.1.0/", "10.0.1.0/024", "10.0.01.0/24", "256.0.0.0/8",
        "10.0.1.1/24",
        "10.0.1.0/24 ", "-1.0.0.0/8", "10.0.1.0/24/8", "fd00::/8", "١٠.0.0.0/8"
    })
    void anythingElseIsNone(String text) {
        assertThat(Subnet.parse(text)).isEmpty();
    }

    @Test
    void rangesMeet() {
        Subnet half = Subnet.parse("10.0.1.128/25").orElseThrow();
        Subnet next = Subnet.parse("10.0.2.0/24").orElseThrow();
        assertThat(NET.contains(half)).isTrue();
        assertThat(half.contains(NET)).isFalse();
        assertThat(NET.overlaps(half)).isTrue();
        assertThat(half.overlaps(NET)).isTrue();
        assertThat(NET.overlaps(next)).isFalse();
        assertThat(next.overlaps(NET)).isFalse();
    }

    @Test
    void aRangeBeginsWhereItsBitsSay() {
        assertThatThrownBy(() -> new Subnet(NET.base() + 1, 24)).isInstanceOf(IllegalArgumentException.class);
    }
}
