package io.osmia.itests.harness;

import java.io.IOException;
import java.nio.file.Path;

/** The executor in {@code itests/vendor}, a Maven project outside this build. */
public final class VendorProject {

    private VendorProject() {}

    /** Builds a copy of the project in this folder; returns the jar. */
    public static Path build(Path dir) throws IOException, InterruptedException {
        return MavenProject.build(Path.of("vendor"), dir, "package").resolve("target/acme.jar");
    }
}
