package io.osmia.node.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The configuration that a component gets from its file. */
class ComponentConfigurationTest {

    private static final String PID = "io.osmia.executor.process";

    /** The declaration as the build writes it into the bundle. */
    private static final String DESCRIPTION =
            """
            <metatype:MetaData xmlns:metatype="http://www.osgi.org/xmlns/metatype/v1.2.0">
              <OCD id="Config" name="Process executor">
                <AD id="enabled" type="Boolean" default="false"/>
                <AD id="users" type="String" cardinality="2147483647" default=""/>
                <AD id="mode" type="String" default="plain">
                  <Option label="plain" value="plain"/>
                  <Option label="isolated" value="isolated"/>
                </AD>
                <AD id="log.max.bytes" type="Long" min="0" default="67108864"/>
                <AD id="parallel" type="Integer" min="1" default="16"/>
                <AD id="host" type="String" default=""/>
                <AD id="settings.fault" type="String" default=""/>
              </OCD>
              <Designate pid="io.osmia.executor.process"><Object ocdref="Config"/></Designate>
            </metatype:MetaData>
            """;

    @TempDir
    private Path folder;

    private SortedMap<String, DeclaredSetting> known;
    private Path file;

    @BeforeEach
    void describe() throws IOException {
        known = SettingTypes.of(new ByteArrayInputStream(DESCRIPTION.getBytes(StandardCharsets.UTF_8))).get(PID);
        file = folder.resolve(PID + ".cfg");
    }

    private ComponentConfiguration values(String text) throws IOException {
        return values(text, StandardCharsets.UTF_8);
    }

    private ComponentConfiguration values(String text, Charset charset) throws IOException {
        Files.write(file, text.getBytes(charset));
        return ComponentConfiguration.of(ConfFiles.read(folder.resolve("none"), folder).values().get(PID), known);
    }

    @ParameterizedTest
    @ValueSource(strings = {"enabled = true", "enabled=yes", "Enabled = True", "ENABLED: on", "enabled = \"true\"",
        "\uFEFFenabled = true", "\uFEFF# Processes\r\nenabled = true\r\n", "enabled = true  # for now",
        "enabled\u00A0=\u00A0true", "\u00A0enabled = true", "\u00A0\nenabled = true", "enabled = false\nEnabled = yes",
        "; Processes\nenabled true"})
    void itIsOnHoweverItIsWritten(String text) throws IOException {
        ComponentConfiguration values = values(text);

        assertThat(values.properties().get("enabled")).isEqualTo(true);
        assertThat(values.properties().size()).isEqualTo(1);
        assertThat(values.faults()).isEmpty();
        assertThat(values.hints()).isEmpty();
    }

    @Test
    void anEditorMayHaveSavedItAsUtf16() throws IOException {
        for (Charset charset : new Charset[] {StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE}) {
            assertThat(values("\uFEFFenabled = true\r\n", charset).properties().get("enabled")).isEqualTo(true);
        }
    }

    @Test
    void valuesHaveTheTypesOfTheComponent() throws IOException {
        ComponentConfiguration values = values("""
                users = ann, bob,
                mode = Isolated # if it can
                log.max.bytes = 64M
                parallel = 4
                host =
                """);

        assertThat((String[]) values.properties().get("users")).containsExactly("ann", "bob");
        assertThat(values.properties().get("mode")).isEqualTo("isolated");
        assertThat(values.properties().get("log.max.bytes")).isEqualTo(64L << 20);
        assertThat(values.properties().get("parallel")).isEqualTo(4);
        assertThat(values.properties().get("host")).isNull();
        assertThat(values.faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann, bob", "\"ann, bob\"", "\"ann\", \"bob\"", "ann,bob,", " ann ,\u00A0bob "})
    void severalValuesAreSeparatedByCommas(String users) throws IOException {
        ComponentConfiguration values = values("users = " + users);

        assertThat((String[]) values.properties().get("users")).containsExactly("ann", "bob");
        assertThat(values.hints()).isEmpty();
        assertThat(values("users = ann # and bob").hints()).hasSize(1);
    }

    @Test
    void whatIsNotUnderstoodTurnsItOffAndIsNamedWithItsLine() throws IOException {
        ComponentConfiguration values =
                values("enabled = true\n\nmode = isolatd\nlog.max.bytes = lots\nparallel = 0\n");

        assertThat(values.faults()).containsExactlyInAnyOrder(
                file + ": mode must be one of plain, isolated, not 'isolatd' (line 3)",
                file + ": log.max.bytes must be a whole number of bytes such as 67108864 or 64M, 0 or more, not 'lots' (line 4)",
                file + ": parallel must be a whole number, 1 or more, not '0' (line 5)");
        assertThat(values.properties().get("enabled")).isEqualTo(false);
        assertThat(values.properties().get("mode")).isNull();
        assertThat((String) values.properties().get("settings.fault")).contains("isolatd").contains("lots");
    }

    @Test
    void aKeyThatThereIsNotIsNamedWithThoseThatThereAre() throws IOException {
        ComponentConfiguration values = values("# on\nenabeld = true\n");

        assertThat(values.hints()).singleElement().asString()
                .startsWith(file + ": there is no setting 'enabeld' (line 2), but enabled, host,"
                        + " log.max.bytes")
                .doesNotContain("settings.fault");
        assertThat(values.faults()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"enabeld\n", "enabled\u00A0true\n", "enabled\u3000= true\nenabled-true\n"})
    void aKeyWithoutAValueIsNamedToo(String text) throws IOException {
        assertThat(values(text).hints()).singleElement().asString().contains("there is no setting 'enab");
    }

    @Test
    void aValueWithoutAKeyIsNotUnderstood() {
        assertThatThrownBy(() -> values("enabled = true\n= false\n"))
                .hasMessage(file + ": is not understood: there is no key before '=' (line 2)");
    }

    @Test
    void whatEditorsLeaveBesideAFileIsNone() throws IOException {
        Files.write(folder.resolve("._" + PID + ".cfg"), new byte[] {0, 5, 22, 7});
        Files.createSymbolicLink(folder.resolve(".#" + PID + ".cfg"), Path.of("ann@machine.1"));
        Files.writeString(folder.resolve(PID + ".cfg~"), "enabled = true");

        assertThat(values("enabled = no").properties().get("enabled")).isEqualTo(false);
        assertThat(ConfFiles.read(folder.resolve("none"), folder).values()).containsOnlyKeys(PID);
    }

    @Test
    void aFreeTextStaysAsItIsAndIsAskedAbout() throws IOException {
        ComponentConfiguration values = values("host = unix:///a,b # the second\n");

        assertThat(values.properties().get("host")).isEqualTo("unix:///a,b # the second");
        assertThat(values.hints()).singleElement().asString()
                .startsWith(file + ": host has the value 'unix:///a,b # the second' (line 1)");
    }

    @Test
    void whatNobodyHasDescribedStaysAsItWas() throws IOException {
        Files.writeString(file, "maxSize = 3\nnames = a, b\nnone =\nenabled = yes\n");
        ComponentConfiguration values =
                ComponentConfiguration.asTheyStand(ConfFiles.read(folder.resolve("none"), folder).values().get(PID));

        assertThat(values.properties().get("maxSize")).isEqualTo("3");
        assertThat((String[]) values.properties().get("names")).containsExactly("a", "b");
        assertThat(values.properties().get("none")).isNull();
        assertThat(values.properties().get("enabled")).isEqualTo("yes");
    }
}
