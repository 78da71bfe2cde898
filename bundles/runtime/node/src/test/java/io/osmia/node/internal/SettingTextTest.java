package io.osmia.node.internal;

import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing of the different notations of a setting's value. */
class SettingTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"true", "True", "TRUE", "yes", "on", "1", "\"true\"", "'yes'", "“true”", "true # for now",
        "true\t; for now", "\u00A0true\u00A0", "true\u00A0# for now", "true;", "\uFEFFtrue", "\"true\" # for now"})
    void itIsOn(String text) {
        assertThat(SettingText.bool(text)).hasValue(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "No", "off", "0", "\"false\"", "false # true"})
    void itIsOff(String text) {
        assertThat(SettingText.bool(text)).hasValue(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "maybe", "true false", "truefalse", "2", "\"true", "true#"})
    void itIsNeither(String text) {
        assertThat(SettingText.bool(text)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "67108864, 67108864", "64M, 67108864", "64 MiB, 67108864", "64mb # a day, 67108864",
        "1k, 1024", "2G, 2147483648", "1T, 1099511627776", "512 B, 512", "-1, -1", "64\u00A0M, 67108864"})
    void bytesHaveUnits(String text, long bytes) {
        assertThat(SettingText.bytes(text)).hasValue(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "M", "1.5G", "1,5G", "67.108.864", "64 apples", "9223372036854775807k", "0x10"})
    void otherAmountsAreNotGuessed(String text) {
        assertThat(SettingText.bytes(text)).isEmpty();
    }

    @Test
    void aNumberWithoutAUnitHasNone() {
        assertThat(SettingText.whole("10 # seconds")).hasValue(10);
        assertThat(SettingText.whole("10s")).isEmpty();
    }
}
