package io.osmia.itests.input;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.OnDisk;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the CycloneDX list of a release with its archive. It needs the files of the profile {@code release}. */
@LongTest
class LibraryListIT {

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    /** Lines of {@code PATH NAME@VERSION}, and lines as {@code sha256sum} prints them. */
    private static final List<String> LIBRARIES = new ArrayList<>();
    private static final List<String> HASHES = new ArrayList<>();

    private static String sh(String script) throws Exception {
        Distribution.Result result =
                Distribution.run(Map.of("FILES", Distribution.HOME.resolveSibling("release").toString()),
                        List.of("sh", "-ec", "cd \"$0\"; " + script, dir.toString()));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out().strip();
    }

    @BeforeAll
    static void unpack() throws Exception {
        sh("tar --strip-components=1 -xf \"$FILES\"/*-linux-*.tar.gz; cp \"$FILES\"/*.cdx.json list");
        JsonObject list = JsonParser.parseString(Files.readString(dir.resolve("list"))).getAsJsonObject();
        for (JsonElement each : list.getAsJsonArray("components")) {
            JsonObject component = each.getAsJsonObject();
            List<String> paths = texts(component.get("evidence"), "occurrences", "location");
            paths.forEach(path -> LIBRARIES
                    .add(path + " " + component.get("name").getAsString() + "@"
                            + component.get("version").getAsString()));
            texts(component, "hashes", "content").forEach(hash -> HASHES.add(hash + "  " + String.join(" ", paths)));
        }
    }

    private static List<String> texts(JsonElement parent, String array, String key) {
        return parent instanceof JsonObject object && object.has(array)
                ? object.getAsJsonArray(array).asList().stream()
                        .map(entry -> entry.getAsJsonObject().get(key).getAsString()).toList()
                : List.of();
    }

    @Test
    void theHashesAreExactlyThoseOfTheShippedJars() throws Exception {
        assertThat(HASHES).containsExactlyInAnyOrderElementsOf(sh("sha256sum */*.jar").lines().toList());
    }

    /** The versions come from files that the list is not made from. */
    @Test
    void embeddedLibrariesAndJavaHaveTheVersionsThatTheyReport() throws Exception {
        String ratis = "system/osmia-lib-ratis.jar";
        String docker = "system/osmia-lib-docker.jar";
        assertThat(LIBRARIES).contains(
                ratis + " netty-handler@" + version(ratis, "*/io.netty.versions.properties", "\\.version="),
                ratis + " grpc-core@" + version(ratis, "*/io/grpc/internal/GrpcUtil.class", ""),
                docker + " httpclient5@" + version(docker, "*/client5/version.properties", "release *= *"),
                "java openjdk@" + sh("java/bin/java --version").split(" ", 3)[1])
                .anyMatch(line -> line.startsWith(ratis + " boringssl@"));
    }

    private static String version(String jar, String entry, String before) throws Exception {
        return sh("unzip -p %s '%s' | LC_ALL=C grep -aoP '%s\\K\\d+\\.\\d+\\.\\d+(\\.Final)?' | head -n 1"
                .formatted(jar, entry, before));
    }
}
