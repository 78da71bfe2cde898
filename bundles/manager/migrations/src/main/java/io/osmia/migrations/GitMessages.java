package io.osmia.migrations;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import java.util.List;
import java.util.regex.Pattern;

/** Removes the parts of values that releases up to 1.2.0 have quoted in the stored warnings and refusals of git stacks. */
final class GitMessages {

    /** The words before a quote. The end of the quote is not known, since a password may have any character. */
    private static final Pattern QUOTE = Pattern.compile("(?s)(variables that are not set and count as empty: "
            + "|is a number, and becomes |there is no anchor &|the tag !|: '\\$\\{(?=.*' is not of the form)"
            + "|the name '(?=.*' has a blank)).*");

    private GitMessages() {}

    static List<Edit> edits(View view) {
        return GitRecord.edits(view, stack -> {
            removeValues(stack.part("deployment"), "reason");
            removeValues(stack.part("notes"), "warnings");
            removeValues(stack.part("request", "answer"), "error");
            removeValues(stack.part("request", "answer"), "warnings");
        });
    }

    private static void removeValues(JsonObject part, String name) {
        part.asMap().computeIfPresent(name, (_, messages) -> withoutValues(messages));
    }

    private static JsonElement withoutValues(JsonElement messages) {
        if (messages instanceof JsonArray list) {
            list.asList().replaceAll(GitMessages::withoutValues);
        } else if (messages instanceof JsonPrimitive message && message.isString()) {
            return new JsonPrimitive(QUOTE.matcher(message.getAsString()).replaceFirst("$1***"));
        }
        return messages;
    }
}
