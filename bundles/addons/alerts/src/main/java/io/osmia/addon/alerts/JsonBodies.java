package io.osmia.addon.alerts;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import io.osmia.api.notification.Notification;
import io.osmia.api.notification.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The JSON forms of a notification. */
final class JsonBodies {

    private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().setStrictness(Strictness.STRICT).create();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{\\s*([^{}\"]*?)\\s*}}");

    /** Alertmanager ends an alert by itself at this time. Pings renew it, and a dead cluster resolves nothing for a week. */
    private static final Duration LEASE = Duration.ofDays(7);

    private JsonBodies() {}

    static String plain(Notification news) {
        Wording wording = new Wording(news);
        return GSON.toJson(Map.of("cluster", news.cluster(), "status", wording.status(), "title", wording.title(),
                "begun", problems(news.begun()), "ended", problems(news.ended()), "lasting", problems(news.lasting()),
                "events",
                news.events().stream().map(event -> Map.of("time", event.time().toString(), "kind", event.kind(),
                        "id", event.id(), "name", event.name(), "action", event.action(), "detail", event.detail()))
                        .toList()));
    }

    private static List<Map<String, String>> problems(List<Problem> problems) {
        return problems.stream().map(problem -> Map.of("code", problem.code(), "severity", Wording.severity(problem),
                "kind", problem.kind(), "id", problem.id(), "name", problem.name(), "since", problem.since().toString(),
                "cause", problem.cause(), "nextStep", problem.nextStep(), "command", problem.command())).toList();
    }

    /** Slack reads these three characters also inside a block of code. */
    static String slack(Notification news) {
        return GSON.toJson(Map.of("text",
                new Wording(news).markdown().replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")));
    }

    /** For {@code /api/v2/alerts}. It repeats the lasting problems, which Alertmanager forgets at a restart. */
    static String alertmanager(Notification news, Instant now) {
        return GSON.toJson(Stream.concat(
                // The severity is a label, so a rise is another alert.
                Stream.concat(news.ended().stream(), news.superseded().stream())
                        .map(problem -> alert(news, problem, now)),
                Stream.concat(news.begun().stream(), news.lasting().stream())
                        .map(problem -> alert(news, problem, now.plus(LEASE))))
                .toList());
    }

    private static Map<String, Object> alert(Notification news, Problem problem, Instant end) {
        return Map.of(
                "labels",
                Map.of("alertname", problem.code(), "severity", Wording.severity(problem), "cluster", news.cluster(),
                        "kind", problem.kind(), "id", problem.id(), "name", problem.name()),
                "annotations",
                Map.of("summary", problem.cause(), "description", problem.nextStep(), "command", problem.command()),
                "startsAt", Collections.min(List.of(problem.since(), end)).toString(),
                "endsAt", end.toString());
    }

    /** @throws IllegalArgumentException unless the template is JSON with known placeholders inside its strings */
    static String filled(String template, Notification news) {
        JsonElement parsed;
        try {
            parsed = GSON.fromJson(template, JsonElement.class);
        } catch (JsonParseException e) {
            parsed = null;
        }
        if (parsed == null) {
            throw new IllegalArgumentException("the template is not JSON; write it as {\"text\": \"{{text}}\"}");
        }
        Wording wording = new Wording(news);
        Map<String, String> values = new TreeMap<>(Map.of("title", wording.title(), "text", wording.shortText(),
                "markdown", wording.markdown(), "status", wording.status(), "cluster", news.cluster()));
        return PLACEHOLDER.matcher(parsed.toString()).replaceAll(found -> {
            if (!values.containsKey(found.group(1))) {
                throw new IllegalArgumentException(
                        "the template has the unknown placeholder " + found.group() + "; valid placeholders: "
                                + values.keySet());
            }
            String quoted = GSON.toJson(values.get(found.group(1)));
            return Matcher.quoteReplacement(quoted.substring(1, quoted.length() - 1));
        });
    }
}
