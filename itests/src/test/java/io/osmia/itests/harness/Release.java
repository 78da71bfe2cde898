package io.osmia.itests.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A line of {@code cnf/releases}, and its build. */
public record Release(String name, String commit) {

    public static Release last() throws IOException {
        return all().getLast();
    }

    /** JUnit also calls this to convert the argument of a parameterized test. */
    public static Release named(String name) throws IOException {
        return all().stream().filter(release -> release.name.equals(name)).findFirst().orElseThrow();
    }

    private static List<Release> all() throws IOException {
        return Files.readAllLines(Path.of("../cnf/releases")).stream().filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ")).map(words -> new Release(words[0], words[1])).toList();
    }

    public Path home() {
        return Prepared.folder(name, commit).resolve("distribution/target/osmia");
    }

    public Path launcher() {
        return home().resolve("bin/osmia");
    }
}
