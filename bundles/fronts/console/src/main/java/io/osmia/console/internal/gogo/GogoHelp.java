package io.osmia.console.internal.gogo;

import io.osmia.text.VisibleText;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.Parameter;

/** The help for commands that the command line does not have. */
final class GogoHelp {

    /** Felix's commands that would change bundles past the plugin installer. */
    private static final Map<String, String> COUNTERPARTS = Map.of(
            "install", "'plugin install JAR' installs and starts a plugin",
            "start", "'plugin install JAR' installs and starts a plugin, 'service scale SERVICE=1' starts a service",
            "stop", "'plugin remove NAME' stops and removes a plugin, 'service scale SERVICE=0' stops a service",
            "uninstall", "'plugin remove NAME' stops and removes a plugin",
            "update", "'plugin update JAR' replaces a plugin, 'plugin rollback NAME' undoes that",
            "refresh", "'plugin update JAR' replaces a plugin, and needs no refresh",
            "resolve", "'plugin ls' says why a plugin is not active");

    private GogoHelp() {}

    /** The answer to one of Felix's commands that is left out here. */
    static Optional<String> counterpart(String command) {
        return Optional.ofNullable(COUNTERPARTS.get(command.replaceFirst("^" + BundleCommands.SCOPE + ":", "")))
                .map(instead -> "there is no command '" + command + "'; " + instead);
    }

    /** The answer to {@code help WORD}; empty if the command line has to give it. */
    static Optional<String> about(String word, GogoCommands commands) {
        Optional<GogoCommands.Command> found = commands.find(word);
        if (found.isEmpty()) {
            return counterpart(word);
        }
        return found.filter(GogoCommands.Command::isOnlyInGogo).map(command -> command.help().get());
    }

    /** The end of the answer to {@code help}. */
    static String list(List<GogoCommands.Command> commands) {
        return commands.stream().filter(GogoCommands.Command::isOnlyInGogo)
                .map(command -> "  " + VisibleText.line(command.name())).sorted()
                .collect(Collectors.joining("\n", "\nCommands of Gogo ('help NAME' explains one):\n", ""));
    }

    /** Describes the methods of a command by Gogo's annotations, as Felix does. */
    static String describe(String scope, String function, Class<?> methods) {
        String name = VisibleText.line(scope + ":" + function);
        String described = Arrays.stream(methods.getMethods())
                .filter(method -> method.getName().replaceFirst("^_", "").equalsIgnoreCase(function))
                .filter(method -> method.isAnnotationPresent(Descriptor.class))
                .map(method -> describe(name, method)).sorted().collect(Collectors.joining("\n"));
        return described.isEmpty() ? name + " - its bundle has no description of it" : described;
    }

    private static String describe(String name, Method method) {
        List<String> lines = new ArrayList<>(List.of(name + " - " + description(method)));
        for (var parameter : method.getParameters()) {
            Parameter flag = parameter.getAnnotation(Parameter.class);
            if (flag != null) {
                lines.add("  " + String.join(", ", flag.names()) + "  " + description(parameter));
            } else if (parameter.isAnnotationPresent(Descriptor.class)) {
                lines.add("  " + description(parameter));
            }
        }
        return lines.stream().map(VisibleText::line).collect(Collectors.joining("\n"));
    }

    private static String description(AnnotatedElement element) {
        Descriptor descriptor = element.getAnnotation(Descriptor.class);
        return descriptor == null ? "" : descriptor.value();
    }
}
