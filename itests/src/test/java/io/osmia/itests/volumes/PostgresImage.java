package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.Images;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * An image of this machine's PostgreSQL. As the official one, it fills an empty {@link #DATA}, listens on port 5432, and has psql,
 * pg_isready, pg_dump, pg_dumpall, pgbench and pg_amcheck. The user postgres needs no password. SIGINT stops it at once; SIGTERM waits for the clients.
 */
public final class PostgresImage {

    public static final String NAME = "localhost/postgres";
    public static final String DATA = "/var/lib/postgresql/data";

    private static final String FILES = """
            cd "$0"
            home=$(ls -d /usr/lib/postgresql/* | tail -1)
            mkdir -p bin tmp var/run/postgresql
            chmod 1777 tmp var/run/postgresql
            for name in postgres initdb pg_ctl psql pg_isready pg_dump pg_dumpall pgbench pg_amcheck; do
                cp -uL --parents $home/bin/$name $(ldd $home/bin/$name | grep -o '/[^ ]*') .
                ln -s $home/bin/$name bin
            done
            cp -r --parents $home/lib/plpgsql.so $home/lib/amcheck.so $home/lib/dict_snowball.so /usr/share/postgresql/${home##*/} .
            cp -L --parents /usr/share/zoneinfo/UTC .
            """;

    /** The command for tests whose clients have no password. */
    private static final String START = "POSTGRES_HOST_AUTH_METHOD=trust exec /entrypoint postgres\n";

    private PostgresImage() {}

    /** @param dir for the files of the image; several engines may share it */
    public static void build(PrivateEngine engine, Path dir) throws IOException, InterruptedException {
        new Images(engine, dir).build(NAME, files(dir), "sh", "-e", "/start");
    }

    /** The folder with the files that the image has beside busybox. */
    public static Path files(Path dir) throws IOException, InterruptedException {
        Wanted.command("pg_ctlcluster", "postgresql");
        Path root = dir.resolve("postgres-image");
        if (!Files.exists(root)) {
            Files.writeString(Files.createDirectories(root).resolve("start"), START);
            Images.copyScript("postgres", root.resolve("entrypoint"));
            Distribution.Result copied = Distribution.run(Map.of(), List.of("sh", "-ec", FILES, root.toString()));
            assertThat(copied.code()).as(copied.err()).isZero();
        }
        return root;
    }
}
