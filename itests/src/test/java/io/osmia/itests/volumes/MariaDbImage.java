package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.Images;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An image {@code mariadb} of this machine's MariaDB, which starts like the official one. */
final class MariaDbImage {

    private MariaDbImage() {}

    /** @param dir for the files of the image */
    static void build(PrivateEngine engine, Path dir) throws IOException, InterruptedException {
        Wanted.command("mariadbd", "mariadb-server-core");
        Wanted.command("mariadb-dump", "mariadb-client");
        Images images = new Images(engine, dir);
        Path root =
                images.with("maria", "mariadbd", "mariadb", "mariadb-dump", "mariadb-install-db", "my_print_defaults");
        Distribution.Result copied = Distribution.run(Map.of(), List.of("sh", "-c",
                "cp -r --parents $(ls -d /usr/share/mysql /usr/share/mariadb) $0", root.toString()));
        assertThat(copied.code()).as(copied.err()).isZero();
        Images.copyScript("healthcheck.sh", root.resolve("usr/bin/healthcheck.sh"));
        images.buildWithEntrypoint("mariadb", root, "mariadbd");
    }
}
