package io.osmia.client.text;

import io.osmia.client.OsmiaClient;
import io.osmia.client.text.Pairs.Pair;
import io.osmia.model.Subnet;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import java.util.ArrayList;
import java.util.List;

/** Parses the values of {@code --network}. */
public final class NetworkText {

    private static final String FORMS = "back or name=back,alias=db,ip=10.0.1.9";

    private NetworkText() {}

    /**
     * Parses {@code back} or {@code name=back,alias=db,ip=10.0.1.9}, with any number of aliases, and looks up the ids of the
     * networks.
     */
    public static List<NetworkAttachmentConfig> parse(List<String> words, OsmiaClient client) {
        List<NetworkAttachmentConfig> named = words.stream().map(NetworkText::parse).toList();
        List<NetworkAttachmentConfig> found = new ArrayList<>();
        for (NetworkAttachmentConfig config : named) {
            found.add(config.toBuilder()
                    .setTarget(client.networks().get(config.getTarget()).getId())
                    .build());
        }
        return found;
    }

    private static NetworkAttachmentConfig parse(String text) {
        NetworkAttachmentConfig.Builder config = NetworkAttachmentConfig.newBuilder();
        if (!text.contains("=")) {
            return config.setTarget(text).build();
        }
        for (String field : text.split(",", -1)) {
            Pair pair = Pairs.parse(field, "part of network", FORMS);
            switch (pair.key()) {
                case "name" -> config.setTarget(pair.value());
                case "alias" -> config.addAliases(alias(pair.value(), text));
                case "ip" -> config.clearAddresses().addAddresses(address(pair.value(), text));
                default -> throw malformed(text);
            }
        }
        if (config.getTarget().isEmpty()) {
            throw malformed(text);
        }
        return config.build();
    }

    private static String alias(String word, String text) {
        if (word.isEmpty()) {
            throw malformed(text);
        }
        return word;
    }

    private static String address(String word, String text) {
        if (word.contains("/") || Subnet.address(word).isEmpty()) {
            throw new IllegalArgumentException(
                    "malformed network '" + text + "': '" + word + "' is not an IPv4 address such as 10.0.1.9");
        }
        return word;
    }

    private static IllegalArgumentException malformed(String text) {
        return new IllegalArgumentException("malformed network '" + text + "', write it as " + FORMS);
    }
}
