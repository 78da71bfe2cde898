package io.osmia.console.internal.gogo;

import io.osmia.roles.PluginConfiguration;
import io.osmia.wire.ClientRole;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.felix.gogo.runtime.CommandSessionImpl;
import org.apache.felix.service.command.CommandProcessor;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Converter;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;

/**
 * The commands of the language, and those in the service registry: services with Gogo's properties {@code osgi.command.scope} and {@code
 * osgi.command.function}. A command without the property {@value #ROLE} is refused for every role.
 */
final class RegisteredCommands implements GogoCommands {

    /** Service property: {@code viewer} or {@code operator}. */
    static final String ROLE = "osmia.command.role";

    static final String SCOPE = "osmia";
    /** The commands of Declarative Services that change nothing. */
    private static final Set<String> COMPONENT_QUERIES = Set.of("scr:list", "scr:info");

    private static final String FILTER =
            "(&(" + CommandProcessor.COMMAND_SCOPE + "=*)(" + CommandProcessor.COMMAND_FUNCTION + "=*))";

    private final BundleContext bundles;
    private final PluginConfiguration configuration;
    private final FrameworkNames names;

    RegisteredCommands(BundleContext bundles, PluginConfiguration configuration, FrameworkNames names) {
        this.bundles = bundles;
        this.configuration = configuration;
        this.names = names;
    }

    @Override
    public List<Command> all() {
        List<Command> all = new ArrayList<>(LanguageCommands.ALL);
        try {
            @Nullable ServiceReference<?>[] found = bundles.getAllServiceReferences(null, FILTER);
            for (ServiceReference<?> reference : found == null ? new ServiceReference<?>[0] : found) {
                functions(reference).forEach(function -> all.add(command(reference, function)));
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
        all.sort(Comparator.<Command, Boolean>comparing(command -> !command.scope().equals(SCOPE))
                .thenComparing(Command::name));
        return all;
    }

    private static List<String> functions(ServiceReference<?> reference) {
        return switch (reference.getProperty(CommandProcessor.COMMAND_FUNCTION)) {
            case String[] several -> List.of(several);
            case Collection<?> several -> several.stream().map(String::valueOf).toList();
            case Object one -> List.of(one.toString());
        };
    }

    private Command command(ServiceReference<?> reference, String function) {
        String scope = String.valueOf(reference.getProperty(CommandProcessor.COMMAND_SCOPE));
        Optional<ClientRole> role =
                COMPONENT_QUERIES.contains(scope + ":" + function) ? Optional.of(ClientRole.OPERATOR)
                        : ClientRole.of(String.valueOf(reference.getProperty(ROLE)));
        return new Command(
                scope.toLowerCase(Locale.ROOT),
                function.toLowerCase(Locale.ROOT),
                (session, words) -> call(reference, function, session, words),
                role.orElse(null),
                () -> help(reference, scope, function),
                position -> names.arguments(scope + ":" + function, position));
    }

    private String help(ServiceReference<?> reference, String scope, String function) {
        Object service = service(reference, function);
        try {
            return GogoHelp.describe(scope, function, service.getClass());
        } finally {
            bundles.ungetService(reference);
        }
    }

    private Object service(ServiceReference<?> reference, String function) {
        @Nullable Object service = bundles.getService(reference);
        if (service == null) {
            throw new IllegalStateException("the command " + function + " was uninstalled just now");
        }
        return service;
    }

    /** Declarative Services returns data objects, and has their formatter in the same service. */
    private @Nullable Object formatted(Object service, @Nullable Object result)
            throws ReflectiveOperationException {
        return result != null && service.getClass().getName().startsWith("org.apache.felix.scr.")
                && service.getClass().getMethod("format", Object.class, int.class).invoke(service, result,
                        Converter.INSPECT) instanceof CharSequence text ? configuration.withoutSecrets(text.toString())
                                : result;
    }

    private @Nullable Object call(
            ServiceReference<?> reference, String function, CommandSession session, List<Object> words)
            throws Exception {
        Object service = service(reference, function);
        try {
            return service instanceof Function body
                    ? body.execute(session, words)
                    : formatted(service, ((CommandSessionImpl) session).invoke(service, function, words));
        } finally {
            bundles.ungetService(reference);
        }
    }
}
