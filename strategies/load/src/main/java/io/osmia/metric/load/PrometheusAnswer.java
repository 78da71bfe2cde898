package io.osmia.metric.load;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.api.scaling.Reading;

/** Reads the answer to an instant query of Prometheus' HTTP API. */
final class PrometheusAnswer {

    /** Prometheus 2.48 to 2.53 list their hints about a query among the warnings. */
    private static final String HINT = "PromQL info: ";

    private PrometheusAnswer() {}

    static Reading read(int status, String body) {
        try {
            JsonObject answer = JsonParser.parseString(body).getAsJsonObject();
            if (answer.has("error")) {
                return Reading.missing("Prometheus refuses the query: " + answer.get("error").getAsString());
            }
            JsonElement data = member(answer, "data");
            JsonArray result = member(data, "result").getAsJsonArray();
            Reading reading = switch (member(data, "resultType").getAsString()) {
                case "scalar" -> value(result);
                case "vector" -> result.size() == 1
                        ? value(member(result.get(0), "value").getAsJsonArray())
                        : Reading.missing("the query returns " + result.size() + " series instead of one"
                                + (result.isEmpty() ? "" : "; use sum()"));
                default -> Reading.missing("the query returns a range or a text instead of one number");
            };
            // Servers that combine several stores warn when one of them is absent from the result.
            JsonArray warnings = answer.get("warnings") instanceof JsonArray given ? given : new JsonArray();
            warnings.asList().removeIf(warning -> warning.getAsString().startsWith(HINT));
            return reading.isComplete() && !warnings.isEmpty()
                    ? new Reading(reading.load(), "Prometheus warns: " + warnings)
                    : reading;
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException
                | IndexOutOfBoundsException e) {
            return Reading.missing("the server's answer (HTTP " + status + ") is not a result of a Prometheus query");
        }
    }

    private static JsonElement member(JsonElement object, String name) {
        JsonElement member = object.getAsJsonObject().get(name);
        if (member == null) {
            throw new JsonParseException(name + " is missing");
        }
        return member;
    }

    /** @param sample the time, and the value as a text */
    private static Reading value(JsonArray sample) {
        String text = sample.get(1).getAsString();
        try {
            return Reading.of(Double.parseDouble(text));
        } catch (IllegalArgumentException e) {
            return Reading.missing("the query returns " + text + ", which is not a valid load");
        }
    }
}
