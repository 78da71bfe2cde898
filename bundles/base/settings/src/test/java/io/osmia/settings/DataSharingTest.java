package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.model.Ownership;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSharingTest {

    private static final List<ConfigSpec> CONFIGS = List.of(
            config("shop", ".", "see the labels", "n1 ab12 /srv/my shop"),
            config("shop", "./data", "FOLDER n1 /old/data", ""),
            config("shop", "../media", "FOLDER recorded /srv/media", ""),
            config("shop", "/etc/list", "FILE n1 /etc/list", ""),
            config("blog", "./data", "FOLDER n1 /blog/data", ""));

    @ParameterizedTest
    @CsvSource({"/srv/my shop, false", "/srv//my shop/db/, false", "/old/data, false", "/old/data/sub, false",
        "/srv/my shop2, true", "/srv/media, true", "/etc/list, true", "/blog/data, true"})
    void onlyAComposeProjectSharesAPathAndOnlyOutsideItsFolders(String path, boolean shared) {
        Mount.Builder mount = Mount.newBuilder().setType(Mount.Type.BIND).setSource(path);
        assertThat(shares(mount, "true")).isEqualTo(shared);
        assertThat(shares(mount, "")).isFalse();
    }

    @Test
    void onlyAnExternalVolumeIsShared() {
        Mount.Builder mount = Mount.newBuilder().setType(Mount.Type.VOLUME).setSource("rows");
        assertThat(shares(mount, "true")).as("added by hand").isFalse();
        mount.setVolumeOptions(Mount.VolumeOptions.getDefaultInstance());
        assertThat(shares(mount, "true")).isTrue();
        mount.getVolumeOptionsBuilder().putLabels(Ownership.STACK_LABEL, "shop");
        assertThat(shares(mount, "true")).isFalse();
    }

    private static boolean shares(Mount.Builder mount, String compose) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, "shop");
        ServiceSettings.COMPOSE.set(spec, compose);
        return !DataSharing.of(spec.build(), List.of(mount.build()), CONFIGS).names().isEmpty();
    }

    private static ConfigSpec config(String stack, String written, String place, String origin) {
        ConfigSpec.Builder config = ConfigSpec.newBuilder().setData(ByteString.copyFromUtf8(place));
        config.getAnnotationsBuilder().putLabels(Ownership.STACK_LABEL, stack).putLabels("osmia.stack.folder", written)
                .putLabels("origin", origin);
        return config.build();
    }
}
