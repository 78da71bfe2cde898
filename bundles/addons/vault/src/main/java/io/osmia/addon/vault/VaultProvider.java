package io.osmia.addon.vault;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.api.secrets.SecretAnswer;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.api.secrets.SecretRequest;
import java.io.IOException;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Reads secrets from a key-value engine of version 2 in Vault or OpenBao. */
@Component(configurationPid = "io.osmia.addon.vault")
@Designate(ocd = VaultProvider.Config.class)
public final class VaultProvider implements SecretProvider {

    /** Settings of {@code osmia plugin set vault}. */
    @ObjectClassDefinition(name = "Vault", description = "The server of Vault or OpenBao")
    @interface Config {
        @AttributeDefinition(description = "Address of the server, such as https://vault.example.org:8200")
        String address() default "";

        @AttributeDefinition(type = AttributeType.PASSWORD, description = "A token, or the AppRole secret ID")
        String token() default "";

        @AttributeDefinition(description = "Role id for a login by AppRole")
        String role() default "";

        @AttributeDefinition(description = "Namespace on the server")
        String namespace() default "";

        @AttributeDefinition(description = "Certificates of the server's CA in PEM, instead of those of the JDK")
        String ca() default "";
    }

    private final VaultServer server;
    private final VaultLogin login;

    @Activate
    public VaultProvider(Config config) {
        this(new VaultServer(config.address(), config.namespace(), config.ca()), config.role(), config.token());
    }

    VaultProvider(VaultServer server, String role, String credential) {
        this.server = server;
        this.login = new VaultLogin(server, role, credential);
    }

    @Override
    public String name() {
        return "vault";
    }

    @Override
    public Optional<String> refusal(SecretRequest request) {
        try {
            VaultOptions.of(request.options());
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    @Override
    public SecretAnswer get(SecretRequest request) throws InterruptedException {
        if (!server.hasAddress()) {
            return SecretAnswer
                    .unavailable("no server is set; run 'osmia plugin set vault address=URL token=secret:NAME'");
        }
        VaultOptions options = VaultOptions.of(request.options());
        try {
            return SecretAnswer.of(value(fields(options), options)).renewAfter(options.refresh());
        } catch (IOException e) {
            return SecretAnswer.unavailable(options.mount() + "/" + options.path() + ": " + e.getMessage());
        }
    }

    private JsonObject fields(VaultOptions options) throws IOException, InterruptedException {
        String token = login.token();
        VaultServer.Reply reply = server.send(options.resource(), token, null);
        if (reply.status() == 200 && reply.member("data", "data").orElse(null) instanceof JsonObject fields) {
            return fields;
        }
        if (reply.status() == 403) {
            login.denied(token, reply);
        }
        throw new IOException(switch (reply.status()) {
            case 403 -> "permission denied; check the path, the setting token and its policy";
            case 404 -> "the path does not exist or is deleted, or its mount is not a KV version 2 engine";
            case 503 -> "the server is sealed or not ready";
            default -> "the server's answer (HTTP " + reply.status() + ") is not a secret of a KV engine";
        });
    }

    private static String value(JsonObject fields, VaultOptions options) throws IOException {
        JsonElement value = options.field().isEmpty() ? fields : fields.get(options.field());
        if (value == null || value.isJsonNull()) {
            throw new IOException("it has no field '" + options.field() + "'");
        }
        return value.isJsonPrimitive() ? value.getAsString() : value.toString();
    }

    @Deactivate
    void close() {
        server.close();
    }
}
