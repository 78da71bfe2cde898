package io.osmia.itests.volumes;

import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.nio.file.Files;

/** A row of the manual's table of databases. */
record Recipe(String save) {

    static Recipe of(String database) throws IOException {
        String[] cells = Files.readAllLines(Distribution.HOME.resolve("../../docs/local-volumes.md")).stream()
                .filter(line -> line.startsWith("| " + database + " |")).findFirst().orElseThrow().replace("`", "")
                .split("\\|", -1);
        return new Recipe(cells[2].strip());
    }
}
