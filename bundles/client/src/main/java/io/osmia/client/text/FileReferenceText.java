package io.osmia.client.text;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.FileTarget;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretReference;
import java.util.ArrayList;
import java.util.List;

/** Parses the values of {@code --secret} and {@code --config}. */
public final class FileReferenceText {

    private static final int OCTAL = 8;
    private static final int PERMISSIONS = 0777;
    private static final int FOR_ALL_TO_READ = 0444;

    /**
     * @param source name or id of the secret or config
     */
    private record Parsed(String source, FileTarget target) {

        /** The target; its file name defaults to the name of the secret or config. */
        FileTarget named(String name) {
            return target.getName().isEmpty() ? target.toBuilder().setName(name).build() : target;
        }
    }

    private FileReferenceText() {}

    /** Parses all words, then looks up the names and ids of their objects. */
    public static List<SecretReference> secrets(List<String> words, OsmiaClient client) {
        List<Parsed> all = words.stream().map(word -> parse("secret", word)).toList();
        List<SecretReference> references = new ArrayList<>();
        for (Parsed parsed : all) {
            Secret secret = client.secrets().get(parsed.source());
            String name = secret.getSpec().getAnnotations().getName();
            references.add(SecretReference.newBuilder()
                    .setSecretId(secret.getId())
                    .setSecretName(name)
                    .setFile(parsed.named(name))
                    .build());
        }
        return references;
    }

    /** Parses all words, then looks up the names and ids of their objects. */
    public static List<ConfigReference> configs(List<String> words, OsmiaClient client) {
        List<Parsed> all = words.stream().map(word -> parse("config", word)).toList();
        List<ConfigReference> references = new ArrayList<>();
        for (Parsed parsed : all) {
            Config config = client.configs().get(parsed.source());
            String name = config.getSpec().getAnnotations().getName();
            references.add(ConfigReference.newBuilder()
                    .setConfigId(config.getId())
                    .setConfigName(name)
                    .setFile(parsed.named(name))
                    .build());
        }
        return references;
    }

    /** {@code pw}, {@code pw:file} as swarmctl writes it, or {@code source=pw,target=file,uid=1,gid=1,mode=0400}. */
    private static Parsed parse(String kind, String text) {
        String forms = "pw or source=pw,target=file,uid=0,gid=0,mode=0444";
        String source = "";
        FileTarget.Builder target = FileTarget.newBuilder().setUid("0").setGid("0").setMode(FOR_ALL_TO_READ);
        if (!text.contains("=")) {
            int colon = text.indexOf(':');
            source = colon < 0 ? text : text.substring(0, colon);
            target.setName(colon < 0 ? "" : text.substring(colon + 1));
        } else {
            for (String field : text.split(",", -1)) {
                Pair pair = Pairs.parse(field, "part of " + kind, forms);
                switch (pair.key()) {
                    case "source", "src" -> source = pair.value();
                    case "target" -> target.setName(pair.value());
                    case "uid" -> target.setUid(id("uid", pair.value()));
                    case "gid" -> target.setGid(id("gid", pair.value()));
                    case "mode" -> target.setMode(mode(pair.value()));
                    default -> throw malformed(kind, text, forms);
                }
            }
        }
        if (source.isEmpty()) {
            throw malformed(kind, text, forms);
        }
        return new Parsed(source, target.build());
    }

    private static String id(String key, String text) {
        return Long.toString(Numbers.between(0, Integer.MAX_VALUE, key, text));
    }

    private static int mode(String text) {
        try {
            int mode = Integer.parseInt(text, OCTAL);
            if (mode >= 0 && mode <= PERMISSIONS) {
                return mode;
            }
        } catch (NumberFormatException notOctal) {
            // Reported below, like a number out of range.
        }
        throw new IllegalArgumentException("mode '" + text + "' is not an octal number up to 777");
    }

    private static IllegalArgumentException malformed(String kind, String text, String forms) {
        return new IllegalArgumentException("malformed " + kind + " '" + text + "', write it as " + forms);
    }
}
