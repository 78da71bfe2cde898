package io.osmia.addon.routes;

import io.osmia.api.secrets.SecretAnswer;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.api.secrets.SecretRequest;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Component;

/** The driver {@code acme}. It gives out the values that the {@link RouteController} of this node has prepared. */
@Component(service = {SecretProvider.class, AcmeProvider.class})
public final class AcmeProvider implements SecretProvider {

    static final String NAME = "acme";

    /** By the name of the secret. */
    private volatile Map<String, SecretAnswer> answers = Map.of();
    private volatile Consumer<String> listener = _ -> {};

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<String> refusal(SecretRequest request) {
        return refusal(request.options());
    }

    static Optional<String> refusal(Map<String, String> options) {
        try {
            SecretOptions unused = SecretOptions.of(options);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    @Override
    public SecretAnswer get(SecretRequest request) {
        return answers.getOrDefault(request.name(),
                SecretAnswer.unavailable(
                        "the value is not ready yet; wait a moment, or run 'osmia route enable' if routes are off"));
    }

    @Override
    public void onChange(Consumer<String> next) {
        listener = next;
    }

    void publish(Map<String, SecretAnswer> next) {
        Map<String, SecretAnswer> former = answers;
        answers = next;
        next.forEach((name, answer) -> {
            if (!(former.get(name) instanceof SecretAnswer old && old.reason().equals(answer.reason())
                    && Arrays.equals(old.value(), answer.value()))) {
                listener.accept(name);
            }
        });
    }
}
