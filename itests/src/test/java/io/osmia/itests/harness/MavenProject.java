package io.osmia.itests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Builds a Maven project outside this build, with Osmia's artifacts from the distribution's folder {@code maven/}. The build is
 * offline, so the project can only use the plugins of this build, in the same versions, and the libraries that
 * {@code itests/consumer} names.
 */
final class MavenProject {

    /** The project of the archetype, with the tests of its plugins, needs over three minutes beside another test. */
    private static final Duration BOUND = Duration.ofMinutes(8);

    private MavenProject() {}

    /** Copies the project into the folder, runs the phase, and returns the copy. */
    static Path build(Path source, Path dir, String phase) throws IOException, InterruptedException {
        return run(source, dir, Distribution.HOME, "-o", phase);
    }

    /** For long tests: packages the project with the artifacts of this distribution, and downloads what the local repository lacks. */
    static Path buildOnline(Path source, Path dir, Path home) throws IOException, InterruptedException {
        return run(source, dir, home, "--no-snapshot-updates", "package");
    }

    private static Path run(Path source, Path dir, Path home, String network, String phase)
            throws IOException, InterruptedException {
        Path project = copy(source, dir.resolve(source.getFileName()));
        // Otherwise Maven finds this build's options in a parent folder, among them its version.
        Files.createDirectories(project.resolve(".mvn"));
        Distribution.Result result = Distribution.run(
                Map.of("JAVA_HOME", System.getProperty("java.home"),
                        "MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"),
                List.of(Path.of("../mvnw").toAbsolutePath().normalize().toString(), network, "-q", "-B", "-T1",
                        "-f", project.resolve("pom.xml").toString(),
                        "-Dosmia.version=" + Distribution.version(home),
                        "-Dmaven.repo.local=" + dir.resolve("repository"),
                        "-Dmaven.repo.local.tail=" + home.resolve("maven") + ","
                                + System.getProperty("osmia.repository"),
                        // The jars of maven/ are symbolic links, which a local repository refuses by default.
                        "-Daether.lrm.enhanced.verifyRealPath=false",
                        phase),
                BOUND);
        if (result.code() != 0) {
            throw new AssertionError(source + " cannot be built:\n" + result.out() + result.err());
        }
        return project;
    }

    private static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.sorted().toList()) {
                if (!file.startsWith(from.resolve("target"))) {
                    Files.copy(file, to.resolve(from.relativize(file).toString()));
                }
            }
        }
        return to;
    }
}
