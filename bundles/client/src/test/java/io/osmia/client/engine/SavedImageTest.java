package io.osmia.client.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonParser;
import io.osmia.wire.osmia.ImageVersion;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The archives are written and read by the machine's tar. */
class SavedImageTest {

    private static final String CONFIG = """
            {"architecture": "amd64", "config": {"Cmd": ["%s"]}, "rootfs": {"diff_ids": ["sha256:a", "sha256:b"]}}""";

    /** As containerd's image store reports it, whose id is not the digest of the configuration. */
    private static final ImageVersion SHOP = ImageVersions.of(JsonParser.parseString("""
            {"Id": "sha256:1", "Architecture": "amd64", "Config": {"Cmd": ["shop"], "User": ""},
             "RootFS": {"Layers": ["sha256:a", "sha256:b"]}}"""));

    @TempDir
    Path dir;

    private SavedImage saved(String command, String layers) throws Exception {
        Files.writeString(dir.resolve("config"), CONFIG.formatted(command));
        Files.writeString(dir.resolve("manifest.json"),
                "[{\"Config\": \"config\", \"RepoTags\": [\"nginx:latest\"], \"Layers\": [" + layers + "]}]");
        sh("mkdir a b c; echo base >a/layer.tar; echo new >b/layer.tar; ln -s ../a/layer.tar c/layer.tar;"
                + " echo other >index.json; tar cf saved a/* b/* c/* config index.json manifest.json");
        return SavedImage.read(() -> Files.newInputStream(dir.resolve("saved")), dir);
    }

    private String sh(String script) throws Exception {
        Process process =
                new ProcessBuilder("sh", "-ec", script).directory(dir.toFile()).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private String contents(SavedImage saved, int omitted) throws Exception {
        Files.copy(saved.archive("shop:2", omitted), dir.resolve("sent"));
        return sh("tar xOf sent");
    }

    @Test
    void anArchiveCanSetNoOtherNameAndBringNoOtherFile() throws Exception {
        try (SavedImage saved = saved("shop", "'a/layer.tar', 'b/layer.tar'")) {
            assertThat(saved.is(SHOP)).isTrue();
            assertThat(contents(saved, 1)).startsWith("new\n").contains("shop:2").doesNotContain("nginx", "other");
        }
    }

    @Test
    void anArchiveWithOtherSettingsIsNotTheImage() throws Exception {
        try (SavedImage saved = saved("miner", "'a/layer.tar', 'b/layer.tar'")) {
            assertThat(saved.is(SHOP)).isFalse();
        }
    }

    @Test
    void aLayerThatOccursAgainIsSent() throws Exception {
        try (SavedImage saved = saved("shop", "'a/layer.tar', 'b/layer.tar', 'c/layer.tar'")) {
            assertThat(contents(saved, 2)).startsWith("base\n{");
        }
    }

    @Test
    void aMissingLayerIsReported() {
        assertThatThrownBy(() -> saved("shop", "'d/layer.tar'")).hasMessageContaining("lacks d/layer.tar");
    }
}
