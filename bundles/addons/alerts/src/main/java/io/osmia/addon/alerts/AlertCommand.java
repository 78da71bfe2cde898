package io.osmia.addon.alerts;

import com.google.protobuf.Duration;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Invocation;
import io.osmia.client.plugin.Syntax;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.AddAlertRequest;
import io.osmia.wire.osmia.Alert;
import io.osmia.wire.osmia.AlertStatus;
import io.osmia.wire.osmia.AlertsGrpc;
import io.osmia.wire.osmia.ListAlertsRequest;
import io.osmia.wire.osmia.RemoveAlertRequest;
import io.osmia.wire.osmia.TestAlertRequest;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Component;

/** {@code osmia alert}. */
@Component
public final class AlertCommand implements Command {

    private static final String NAME = "NAME";
    private static final String NAME_HELP = "The name of the alert.";

    private static final Syntax ADD = Syntax
            .command("add", "Send problems to a webhook, or by mail.", AlertCommand::add)
            .argument(NAME, NAME_HELP)
            .arguments("URL", "One URL: http://, https://, smtp:// or smtps://. It is stored as a secret.")
            .file("--url-file", "Read the URL from a file, to keep its token off the command line.")
            .option("--preset", "PRESET",
                    "Format of the webhook payload: " + String.join(", ", WebhookNotifier.PRESETS)
                            + ". Default: json.",
                    WebhookNotifier.PRESETS.toArray(String[]::new))
            .file("--template", "JSON for a webhook, with placeholders such as {{text}} in its strings.")
            .option("--header", "NAME=VALUE", "A header for a webhook. Repeatable.")
            .option("--to", "ADDRESS", "A recipient of the mail. Repeatable.")
            .option("--from", "ADDRESS", "The sender of the mail. Default: the first recipient.")
            .option("--after", "DURATION", "How long a problem must last before the alert is sent. Default: 1m.")
            .flag("--critical", "Do not send warnings.")
            .option("--stack", "STACK",
                    "Send only the problems and events of this stack, and those that belong to no stack. Repeatable.")
            .flag("--events", "Also send changes of objects, and failures of tasks.")
            .option("--ping", "DURATION",
                    "Send a heartbeat after this time without a message. Default: 1m for the presets ping and alertmanager, else never.")
            .option("--notifier", "PLUGIN", "Use this notifier plugin instead of webhook or mail.")
            .option("--option", "KEY=VALUE", "An option of that notifier. Repeatable.");

    private static final Syntax SYNTAX = Syntax.group("alert", "Send alerts about problems by webhook or mail.", ADD,
            Syntax.command("ls", "List the alerts.", AlertCommand::list).listing(),
            Syntax.command("test", "Send a test alert, and then its resolution.", AlertCommand::test)
                    .argument(NAME, NAME_HELP),
            Syntax.command("rm", "Remove an alert.", AlertCommand::remove).argument(NAME, NAME_HELP));

    @Override
    public Syntax syntax() {
        return SYNTAX;
    }

    private static void add(Invocation call) {
        List<String> urls = Stream.concat(call.values("URL").stream(), call.values("--url-file").stream())
                .map(String::strip).toList();
        if (urls.size() != 1) {
            throw usage("give one URL, or --url-file");
        }
        boolean forMonitor = Set.of("ping", "alertmanager").contains(call.option("--preset").orElse(""));
        if (forMonitor && call.isSet("--events")) {
            throw usage("the preset " + call.value("--preset") + " does not support events; leave out --events");
        }
        Alert.Builder alert = Alert.newBuilder()
                .setName(call.value(NAME))
                .setAddress(urls.getFirst())
                .setNotifier(call.option("--notifier").orElse(urls.getFirst().startsWith("smtp") ? "mail" : "webhook"))
                .putAllOptions(options(call))
                .setWait(duration(call, "--after", "1m"))
                .setPing(duration(call, "--ping", forMonitor ? "1m" : "0s"))
                .setCriticalOnly(call.isSet("--critical"))
                .addAllStacks(call.values("--stack"))
                .setEvents(call.isSet("--events"));
        call.println(alerts(call).addAlert(AddAlertRequest.newBuilder().setSpec(alert).build()).getAlert().getName());
    }

    private static Map<String, String> options(Invocation call) {
        Map<String, String> options = new TreeMap<>();
        Stream.of("preset", "template", "from")
                .forEach(key -> call.option("--" + key).ifPresent(value -> options.put(key, value)));
        if (call.isSet("--to")) {
            options.put("to", String.join(",", call.values("--to")));
        }
        Map.of("--header", WebhookNotifier.HEADER, "--option", "")
                .forEach((flag, prefix) -> call.values(flag).forEach(pair -> {
                    String[] parts = pair.split("=", 2);
                    if (parts.length < 2 || !parts[0].matches("[\\w.-]+")) {
                        throw usage("write the value of " + flag + " as NAME=VALUE");
                    }
                    options.put(prefix + parts[0], parts[1]);
                }));
        return options;
    }

    private static Duration duration(Invocation call, String flag, String byDefault) {
        try {
            return Times.of(java.time.Duration.parse("PT" + call.option(flag).orElse(byDefault)));
        } catch (DateTimeParseException e) {
            throw usage(flag + " needs a time such as 30s, 5m or 1h30m, not '" + call.value(flag) + "'");
        }
    }

    private static String text(Duration time) {
        return Times.of(time).toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    private static void list(Invocation call) {
        call.table(List.of("Name", "Notifier", "Host", "Sends", "After", "Ping", "Error"),
                alerts(call).listAlerts(ListAlertsRequest.getDefaultInstance()).getAlertsList().stream()
                        .map(AlertCommand::row).toList());
    }

    private static List<String> row(AlertStatus status) {
        Alert alert = status.getAlert();
        return List.of(alert.getName(), alert.getNotifier(), status.getHost(),
                (alert.getCriticalOnly() ? "critical" : "all") + (alert.getEvents() ? ", events" : "")
                        + (alert.getStacksCount() > 0 ? " of " + String.join(", ", alert.getStacksList()) : ""),
                text(alert.getWait()),
                alert.getPing().equals(Duration.getDefaultInstance()) ? "" : text(alert.getPing()), status.getError());
    }

    private static void test(Invocation call) {
        alerts(call).testAlert(TestAlertRequest.newBuilder().setName(call.value(NAME)).build());
        call.println(
                "the receiver of " + call.value(NAME) + " has accepted a test alert and its resolution");
    }

    private static void remove(Invocation call) {
        call.println(alerts(call).removeAlert(RemoveAlertRequest.newBuilder().setName(call.value(NAME)).build())
                .getAlert().getName());
    }

    private static AlertsGrpc.AlertsBlockingStub alerts(Invocation call) {
        return AlertsGrpc.newBlockingStub(call.client().channel()).withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
    }

    private static CommandException usage(String message) {
        return new CommandException(message, 2);
    }
}
