package io.osmia.plugins.internal.framework;

import io.osmia.pluginhost.PluginServices;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.text.ErrorText;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.osgi.service.component.runtime.dto.ComponentDescriptionDTO;

/** Finds the components of a plugin that cannot be created. The framework calls their bundle active all the same. Thread-safe. */
public final class ComponentFailures {

    private static final String CAUSE = "Caused by: ";

    private final BundleContext context;
    private final UnaryOperator<String> withoutSecrets;

    /** @param withoutSecrets hides the data of secrets, which a constructor may quote from its settings */
    public ComponentFailures(BundleContext context, UnaryOperator<String> withoutSecrets) {
        this.context = context;
        this.withoutSecrets = withoutSecrets;
    }

    /** Why the last attempt to create a component of the bundle has failed. Runs no code of the plugin. */
    public Optional<String> last(long bundleId) {
        Bundle bundle = context.getBundle(bundleId);
        return bundle == null ? Optional.empty()
                : ask(runtime -> runtime.getComponentDescriptionDTOs(bundle).stream()
                        .flatMap(component -> runtime.getComponentConfigurationDTOs(component).stream())
                        .filter(ComponentFailures::hasFailed)
                        .findFirst().map(instance -> rootCause(String.valueOf(instance.failure))));
    }

    /** Creates the failed components of a started bundle anew, and waits for that. */
    void restartFailed(Bundle bundle) {
        ask(runtime -> {
            for (ComponentDescriptionDTO component : runtime.getComponentDescriptionDTOs(bundle)) {
                if (runtime.getComponentConfigurationDTOs(component).stream().anyMatch(ComponentFailures::hasFailed)) {
                    runtime.disableComponent(component).then(_ -> runtime.enableComponent(component))
                            .toCompletionStage().toCompletableFuture().join();
                }
            }
            return Optional.empty();
        });
    }

    private static boolean hasFailed(ComponentConfigurationDTO instance) {
        return instance.state == ComponentConfigurationDTO.FAILED_ACTIVATION;
    }

    /** Says so if the bundle has no plugin of this kind, and no component that would be one with its settings and references. */
    Optional<String> absence(Bundle bundle, PluginKind kind) {
        Class<?> type = kind.serviceType();
        return ask(runtime -> {
            boolean registers = Stream.ofNullable(bundle.getRegisteredServices()).flatMap(Arrays::stream)
                    .anyMatch(service -> PluginServices.isOfKind(service, type));
            boolean declares = runtime.getComponentDescriptionDTOs(bundle).stream()
                    .flatMap(component -> Stream.of(component.serviceInterfaces))
                    .anyMatch(name -> PluginServices.isOfKind(name, type));
            return registers || declares ? Optional.empty()
                    : Optional.of("it registers no " + kind.label() + "; its class needs @Component(service = "
                            + type.getSimpleName() + ".class)");
        });
    }

    private Optional<String> ask(Function<ServiceComponentRuntime, Optional<String>> question) {
        var reference = context.getServiceReference(ServiceComponentRuntime.class);
        ServiceComponentRuntime runtime = reference == null ? null : context.getService(reference);
        if (runtime == null) {
            return Optional.empty();
        }
        try {
            return question.apply(runtime);
        } catch (IllegalStateException stopped) {
            return Optional.empty(); // the bundle is being replaced
        } finally {
            context.ungetService(reference);
        }
    }

    /** Creates the plugins of a started bundle, most of which would wait for their first use, and says why one fails. */
    Optional<String> create(Bundle bundle) {
        List<ServiceReference<?>> services = Stream.ofNullable(bundle.getRegisteredServices()).flatMap(Arrays::stream)
                .filter(InstallChecks::isPlugin).toList();
        if (services.isEmpty()) {
            return last(bundle.getBundleId()); // a component may register the plugins itself
        }
        for (ServiceReference<?> service : services) {
            if (context.getService(service) != null) {
                context.ungetService(service);
            } else if (service.getBundle() != null) { // otherwise it was unregistered meanwhile
                return Optional.of(last(bundle.getBundleId()).orElse(InstallChecks.NOT_CREATED));
            }
        }
        return Optional.empty();
    }

    private String rootCause(String stackTrace) {
        String shown = withoutSecrets.apply(stackTrace);
        int last = shown.lastIndexOf("\n" + CAUSE);
        String cause = last < 0 ? shown : shown.substring(last + 1 + CAUSE.length());
        return ErrorText.shortened(cause.lines().findFirst().orElse(""));
    }
}
