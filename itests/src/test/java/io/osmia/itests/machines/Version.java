package io.osmia.itests.machines;

import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Release;
import java.io.IOException;
import java.nio.file.Path;

/** The version of Osmia with which the machines are set up. */
enum Version {
    THIS_BUILD,
    LAST_RELEASE;

    Path debianPackage() throws IOException {
        return (this == THIS_BUILD ? Distribution.HOME : Release.last().home()).resolveSibling("osmia.deb");
    }
}
