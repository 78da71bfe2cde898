package io.osmia.itests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A Maven project in the distribution's folder {@code examples/}, built and run as its README says. Its pom has to write the
 * file {@code target/classpath} in the phase {@code compile}.
 */
public final class ExampleProject {

    private final Path project;

    private ExampleProject(Path project) {
        this.project = project;
    }

    /** Builds a copy of the example in the folder. */
    public static ExampleProject build(String name, Path dir) throws IOException, InterruptedException {
        return new ExampleProject(
                MavenProject.build(Distribution.HOME.resolve("examples").resolve(name), dir, "compile"));
    }

    /** Builds a copy of an example that is a plugin, and returns its jar. For long tests. */
    public static Path jar(String name, Path dir) throws IOException, InterruptedException {
        return MavenProject.buildOnline(Distribution.HOME.resolve("examples").resolve(name), dir, Distribution.HOME)
                .resolve("target/" + name + ".jar");
    }

    /** The command that runs the program. */
    public List<String> command(String mainClass, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                project.resolve("target/classes") + ":" + Files.readString(project.resolve("target/classpath")).strip(),
                mainClass));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs the program to its end. */
    public Distribution.Result run(String mainClass, String... arguments) throws IOException, InterruptedException {
        return Distribution.run(Map.of(), command(mainClass, arguments), Cluster.BOUND);
    }
}
