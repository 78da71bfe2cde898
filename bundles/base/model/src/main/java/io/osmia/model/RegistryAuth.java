package io.osmia.model;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/**
 * Credentials for a registry. In {@code pull_options.registry_auth} they have the format of Docker's header
 * {@code X-Registry-Auth}: a JSON object in base64.
 *
 * @param identityToken OAuth refresh token that takes the place of the password, or empty
 */
public record RegistryAuth(String username, String password, String identityToken) {

    public static final RegistryAuth NONE = new RegistryAuth("", "", "");

    /** Start of the names of the secrets with the cluster's credentials. CreateSecret refuses such a name (rule 1.7.7). */
    public static final String SECRET_PREFIX = "registry/";

    /** Name of the secret with the cluster's credentials for a registry; its data is the encoded form. */
    public static String secretName(String registry) {
        return SECRET_PREFIX + registry.toLowerCase(Locale.ROOT);
    }

    /** Whether the field has no credentials. Docker's clients send an empty JSON object then. */
    public static boolean isAbsent(String encoded) {
        return encoded.isEmpty() || decode(encoded).equals(Optional.of(NONE));
    }

    /** Empty when the text has another format. */
    public static Optional<RegistryAuth> decode(String encoded) {
        try {
            byte[] json = Base64.getUrlDecoder().decode(encoded.replace('+', '-').replace('/', '_'));
            if (!(JsonParser.parseString(new String(json, StandardCharsets.UTF_8)) instanceof JsonObject fields)
                    || !text(fields, "registrytoken").isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(of(fields));
        } catch (IllegalArgumentException | JsonParseException malformed) {
            return Optional.empty();
        }
    }

    /**
     * Reads the JSON object, which is also the format of an entry in Docker's {@code config.json}.
     *
     * @throws IllegalArgumentException when its field {@code auth} is not base64
     */
    public static RegistryAuth of(JsonObject fields) {
        String token = text(fields, "identitytoken");
        String[] pair = new String(Base64.getDecoder().decode(text(fields, "auth")), StandardCharsets.UTF_8)
                .split(":", 2);
        return pair.length == 2
                ? new RegistryAuth(pair[0], pair[1], token)
                : new RegistryAuth(text(fields, "username"), text(fields, "password"), token);
    }

    /** Go's programs read the names of fields in any letter case. */
    private static String text(JsonObject fields, String name) {
        return fields.entrySet().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(name) && field.getValue().isJsonPrimitive())
                .map(field -> field.getValue())
                .map(JsonElement::getAsString)
                .findFirst()
                .orElse("");
    }

    public String encode(String registry) {
        JsonObject fields = new JsonObject();
        fields.addProperty("username", username);
        fields.addProperty("password", password);
        fields.addProperty("identitytoken", identityToken);
        fields.addProperty("serveraddress", registry);
        return Base64.getUrlEncoder().encodeToString(fields.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Shows none of the parts; some registries take a token as the user name. */
    @Override
    public String toString() {
        return "RegistryAuth";
    }
}
