package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The folder {@code maven/} of the distribution. {@code VendorProject} builds a project with the other artifacts. */
class VendorsRepositoryIT {

    @Test
    void itHasTheTemplateThatThePageNames() throws Exception {
        String page = Files.readString(Distribution.HOME.resolve("doc/write-a-strategy.md"));
        String artifact = option("archetypeArtifactId", page);
        String version = option("archetypeVersion", page);
        Path group = Distribution.HOME.resolve("maven").resolve(option("archetypeGroupId", page).replace('.', '/'));

        assertThat(group.resolve(artifact).resolve(version)).isDirectoryContaining("glob:**.jar");
    }

    @ParameterizedTest
    @CsvSource({"osmia-api, io/osmia/api/scheduling/RankingStrategy.html", "osmia-tck, io/osmia/tck/StrategyTck.html"})
    void itHasJavadoc(String artifact, String page) throws Exception {
        String version = Files.readString(Distribution.HOME.resolve("VERSION")).strip();
        Path folder = Distribution.HOME.resolve("maven/io/osmia").resolve(artifact).resolve(version);
        try (JarFile jar = new JarFile(folder.resolve(artifact + "-" + version + "-javadoc.jar").toFile())) {
            assertThat(jar.getEntry(page)).isNotNull();
        }
    }

    private static String option(String name, String page) {
        Matcher option = Pattern.compile("-D" + name + "=(\\S+)").matcher(page);
        assertThat(option.find()).as(name).isTrue();
        return option.group(1);
    }
}
