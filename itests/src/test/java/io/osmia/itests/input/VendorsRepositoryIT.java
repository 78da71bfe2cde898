package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
    @CsvSource({"osmia-api, io/osmia/api/scheduling/RankingStrategy.html", "osmia-tck, io/osmia/tck/StrategyTck.html",
        "osmia-client, io/osmia/client/OsmiaClient.html", "osmia-embed, io/osmia/embed/Osmia.html"})
    void itHasJavadoc(String artifact, String page) throws Exception {
        String version = Distribution.version(Distribution.HOME);
        Path folder = Distribution.HOME.resolve("maven/io/osmia").resolve(artifact).resolve(version);
        try (JarFile jar = new JarFile(folder.resolve(artifact + "-" + version + "-javadoc.jar").toFile())) {
            assertThat(jar.getEntry(page)).isNotNull();
        }
    }

    @Test
    void everyJarOfTheNodeIsThereWithItsSourcesAndIsInTheBom() throws Exception {
        String version = Distribution.version(Distribution.HOME);
        Path group = Distribution.HOME.resolve("maven/io/osmia");
        String bom = Files.readString(group.resolve("osmia-bom/" + version + "/osmia-bom-" + version + ".pom"));

        assertThat(shipped()).allSatisfy(artifact -> {
            Path folder = group.resolve(artifact).resolve(version);
            assertThat(folder.resolve(artifact + "-" + version + ".jar")).isRegularFile();
            if (!artifact.startsWith("osmia-lib-")) {
                assertThat(folder.resolve(artifact + "-" + version + "-sources.jar")).isRegularFile();
            }
            assertThat(bom.contains(">" + artifact + "<")).as("bundles/sdk/bom lists %s", artifact).isTrue();
        });
    }

    @Test
    void itHasTheChecksumsAndTheVersionsOfARemoteRepository() throws Exception {
        Path group = Distribution.HOME.resolve("maven/io/osmia");
        assertThat(group.resolve("osmia-api/maven-metadata.xml")).content()
                .contains(Distribution.version(Distribution.HOME));
        try (Stream<Path> files = Files.walk(group)) {
            for (Path file : files.filter(one -> one.toString().matches(".*\\.(jar|pom|xml)")).toList()) {
                assertThat(file).hasDigest("SHA-1", Files.readString(Path.of(file + ".sha1")).strip());
            }
        }
    }

    /** The test in Karaf runs only on demand, so it would find a forgotten bundle late. */
    @Test
    void theFeatureForKarafHasTheBundlesOfTheDistribution() throws Exception {
        String feature = Files.readString(Path.of("../bundles/runtime/karaf/src/main/feature/features.xml"));
        List<String> listed = Pattern.compile("mvn:io.osmia/([^/]+)").matcher(feature).results()
                .map(match -> match.group(1)).toList();

        assertThat(shipped()).filteredOn(artifact -> !listed.contains(artifact))
                .containsExactlyInAnyOrder("osmia-console", "osmia-lib-slf4j");
    }

    private static List<String> shipped() throws IOException {
        try (Stream<Path> system = Files.list(Distribution.HOME.resolve("system"));
                Stream<Path> plugins = Files.list(Distribution.HOME.resolve("plugins"))) {
            return Stream.concat(system, plugins)
                    .map(jar -> jar.getFileName().toString().replace(".jar", ""))
                    .filter(name -> name.startsWith("osmia-") && !name.equals("osmia-embed"))
                    .toList();
        }
    }

    private static String option(String name, String page) {
        Matcher option = Pattern.compile("-D" + name + "=(\\S+)").matcher(page);
        assertThat(option.find()).as(name).isTrue();
        return option.group(1);
    }
}
