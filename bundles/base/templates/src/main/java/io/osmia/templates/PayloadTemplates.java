package io.osmia.templates;

import com.google.protobuf.ByteString;
import io.osmia.wire.swarmkit.Driver;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;

/** Expands the data of secrets and configs (rule 9.6.4). */
public final class PayloadTemplates {

    /** Names of the functions that payload templates have in addition to the built-in functions. */
    public static final String SECRET = "secret";
    public static final String CONFIG = "config";
    public static final String ENV = "env";

    private static final String GO = "golang";
    private static final int LONGEST = 1_024_000;
    private static final Set<String> LOOKUPS = Set.of(SECRET, CONFIG, ENV);

    private PayloadTemplates() {}

    /**
     * Refuses a template that fails for every task. Whether the secrets and configs that it names exist depends on the
     * task.
     */
    public static void check(Driver templating, ByteString data) throws TemplateException {
        Map<String, String> labels = Map.of();
        TaskData example = new TaskData(
                new TaskData.Service("", "", labels), new TaskData.Node("", "", "", ""), new TaskData.Task("", "", ""));
        template(templating, data).check(example.fields(), LOOKUPS);
    }

    /** @param lookups the implementations of the additional functions, by name */
    public static ByteString expand(Driver templating, ByteString data, TaskData task, Map<String, Lookup> lookups)
            throws TemplateException {
        ByteString expanded = ByteString.copyFromUtf8(template(templating, data).expand(task.fields(), lookups));
        if (expanded.size() > LONGEST) {
            throw TemplateException.of("the result is longer than " + LONGEST + " bytes", "");
        }
        return expanded;
    }

    private static Template template(Driver templating, ByteString data) throws TemplateException {
        if (!templating.getName().equals(GO)) {
            throw TemplateException.of("unrecognized template type", templating.getName());
        }
        return Template.parse(text(data));
    }

    private static String text(ByteString data) throws TemplateException {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(data.asReadOnlyByteBuffer()).toString();
        } catch (CharacterCodingException e) {
            throw TemplateException.of("not a text in UTF-8, as templates have to be", "");
        }
    }
}
