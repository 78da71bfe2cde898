package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateEngine;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Images that a test builds from programs of this machine, since it cannot pull any. */
public final class Images {

    /** A script that copies programs and the libraries that they need into an image's root, at their original paths. */
    private static final String COPY = "to=$0; for name; do program=$(command -v $name) &&"
            + " cp -L --parents $program $(ldd $program | grep -o '/[^ ]*') $to || exit 1; done";

    private static final String NGINX = """
            mkdir -p etc/nginx/conf.d run var/lib/nginx var/log/nginx bin
            ln -s /usr/sbin/nginx bin/
            printf 'root:x:0:\\nnogroup:x:9:\\n' >etc/group
            echo 'user root; events {} http { include conf.d/*; }' >etc/nginx/nginx.conf
            echo 'server { return 200; }' >etc/nginx/conf.d/default.conf
            """;

    private final PrivateEngine engine;
    private final Path dir;

    /** @param dir for the files of the images */
    public Images(PrivateEngine engine, Path dir) {
        this.engine = engine;
        this.dir = dir;
    }

    /** A folder that becomes the root of an image, on top of busybox. */
    public Path with(String name, String... programs) throws IOException, InterruptedException {
        Path root = Files.createDirectories(dir.resolve(name));
        List<String> command = new ArrayList<>(List.of("sh", "-c", COPY, root.toString()));
        command.addAll(List.of(programs));
        assertThat(Distribution.run(Map.of(), command).code()).as("%s are copied", command).isZero();
        return root;
    }

    /** Copies the files into a container and commits it as an image, as {@code docker build} does. */
    public void build(String image, Path root, String... command) throws IOException {
        commit(image, root, change("CMD", command));
    }

    /** Builds an image with a {@code VOLUME} at each of the paths. */
    public void buildWithVolumes(String image, Path root, String... paths) throws IOException {
        commit(image, root, change("VOLUME", paths));
    }

    /** Builds Redis as the official image has it: with a {@code VOLUME} for its files. */
    public void buildRedis() throws IOException, InterruptedException {
        Wanted.command("redis-server", "redis-server");
        Path redis = with("redis", "redis-server", "redis-cli");
        Files.createDirectories(redis.resolve("data"));
        copyScript("redis", redis.resolve("entrypoint"));
        commit("redis", redis,
                change("ENTRYPOINT", "/entrypoint") + change("CMD", "redis-server") + change("VOLUME", "/data"));
    }

    /** Builds an image that starts like the official one of this name. */
    public void buildWithEntrypoint(String name, Path root, String command) throws IOException {
        copyScript(name, root.resolve("entrypoint"));
        commit(name, root, change("ENTRYPOINT", "/entrypoint") + change("CMD", command));
    }

    /** Copies a script of the folder {@code entrypoints}, so that each user of the image can run it. */
    public static void copyScript(String name, Path target) throws IOException {
        Files.write(target, Files.readAllBytes(Path.of("src/test/resources/entrypoints", name)));
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String change(String instruction, String... words) {
        return "&changes=" + URLEncoder.encode(instruction + " " + new Gson().toJson(words), StandardCharsets.UTF_8);
    }

    private void commit(String image, Path root, String changes) throws IOException {
        String id = JsonParser.parseString(engine.post("/containers/create", new Gson().toJson(Map.of(
                "Image", engine.image(),
                "Cmd", List.of("cp", "-a", "/from/.", "/"),
                "HostConfig", Map.of("NetworkMode", "none", "Binds", List.of(root + ":/from:ro"))))))
                .getAsJsonObject().get("Id").getAsString();
        engine.post("/containers/" + id + "/start", "");
        assertThat(engine.post("/containers/" + id + "/wait", "")).contains("\"StatusCode\":0");
        // Podman ignores a command in the body.
        engine.post("/commit?container=" + id + "&repo=" + image + "&tag=latest" + changes, "{}");
        engine.delete("/containers/" + id);
    }

    /** Builds stand-ins for the public images that the examples name. */
    public void buildThoseOfTheManual() throws IOException, InterruptedException {
        Wanted.command("nginx", "nginx-light");
        Path nginx = with("nginx", "nginx");
        assertThat(Distribution.run(Map.of(), List.of("sh", "-ec", "cd $0\n" + NGINX, nginx.toString())).code())
                .isZero();
        build("nginx", nginx, "nginx", "-g", "daemon off;");
        buildRedis();
        for (String tag : List.of("alpine", "1.27-alpine", "1.28-alpine", "1.30-alpine")) {
            engine.post("/images/nginx/tag?repo=nginx&tag=" + tag, "");
        }
        engine.post("/images/redis/tag?repo=redis&tag=7-alpine", "");
        engine.post("/images/" + engine.image() + "/tag?repo=busybox&tag=latest", "");
    }
}
