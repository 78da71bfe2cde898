package io.osmia.itests.peers;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One paragraph of {@code control-api.txt}, which explains the format.
 *
 * @param head the lines before the answers, as they are in the file
 * @param name what later questions call the object in the answer; may be empty
 * @param request in protobuf's text format, with placeholders for ids and versions
 * @param until a text that the answer has to contain before it counts; may be empty
 * @param since the first version of Docker that knows all of the request
 * @param answers the lines with the answers, as they are in the file
 * @param why the lines with the reason of a difference, as they are in the file
 */
record Question(
        List<String> head, String name, String call, String request, String until, int since,
        List<String> answers, List<String> why) {

    /** The pattern that separates two paragraphs. */
    static final String BETWEEN = "\n\n+";

    private static final String INDENT = "    ";
    private static final Pattern CALL = Pattern.compile("(?<name>[a-z0-9]*)(?: = )?(?<call>[A-Z]\\w+) (?<request>.*)");
    private static final Pattern DEFINITION = Pattern.compile("(?s)(?<name>[A-Z]+) = (?<text>.*)");
    private static final Pattern DEFINED = Pattern.compile("\\$([A-Z]+)");

    /** All questions of a file, with its definitions filled in. */
    static List<Question> all(String file) {
        Map<String, String> definitions = new HashMap<>();
        List<Question> questions = new ArrayList<>();
        for (String paragraph : file.strip().split(BETWEEN)) {
            Matcher definition = DEFINITION.matcher(paragraph);
            if (definition.matches()) {
                definitions.put(definition.group("name"), fill(definition.group("text"), definitions));
            } else if (!paragraph.lines().allMatch(line -> line.startsWith("#"))) {
                questions.add(parse(paragraph, definitions));
            }
        }
        return questions;
    }

    private static Question parse(String paragraph, Map<String, String> definitions) {
        List<String> head = new ArrayList<>();
        List<String> answers = new ArrayList<>();
        List<String> why = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        String until = "";
        int since = 0;
        for (String line : paragraph.lines().toList()) {
            String words = line.strip();
            if (!why.isEmpty() || words.startsWith("why:")) {
                why.add(line);
            } else if (words.matches("(both|swarmkit|osmia): .*")) {
                answers.add(line);
            } else {
                head.add(line);
                if (words.startsWith("until: ")) {
                    until = words.substring("until: ".length());
                } else if (words.startsWith("since: ")) {
                    since = Integer.parseInt(words.substring("since: ".length()));
                } else if (!words.startsWith("#")) {
                    text.append(words).append(' ');
                }
            }
        }
        Matcher call = CALL.matcher(text);
        if (!call.matches()) {
            throw new IllegalArgumentException("no call: " + paragraph);
        }
        return new Question(
                head, call.group("name"), call.group("call"), fill(call.group("request"), definitions), until, since,
                answers, why);
    }

    private static String fill(String text, Map<String, String> definitions) {
        return DEFINED.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(definitions.get(match.group(1))));
    }

    /** The same question with these answers; of two objects, only the lines that differ. */
    Question answeredBy(List<String> swarmkit, List<String> osmia) {
        List<String> lines = new ArrayList<>();
        if (swarmkit.equals(osmia)) {
            lines.add(INDENT + "both: " + osmia.getFirst());
        } else if (swarmkit.getFirst().equals(osmia.getFirst())) {
            swarmkit.stream().filter(line -> !osmia.contains(line))
                    .forEach(line -> lines.add(INDENT + "swarmkit: " + line));
            osmia.stream().filter(line -> !swarmkit.contains(line))
                    .forEach(line -> lines.add(INDENT + "osmia: " + line));
        } else {
            lines.add(INDENT + "swarmkit: " + swarmkit.getFirst());
            lines.add(INDENT + "osmia: " + osmia.getFirst());
        }
        List<String> reason = why.isEmpty() ? List.of(INDENT + "why:") : why;
        return with(lines, swarmkit.equals(osmia) ? List.of() : reason);
    }

    private Question with(List<String> newAnswers, List<String> newWhy) {
        return new Question(head, name, call, request, until, since, newAnswers, newWhy);
    }

    /** For a run without SwarmKit: this question if the file has Osmia's answer, otherwise a copy with that answer. */
    Question answeredBy(List<String> osmia) {
        boolean known = answers.contains(INDENT + "both: " + osmia.getFirst())
                || answers.contains(INDENT + "osmia: " + osmia.getFirst());
        return known
                ? this
                : with(List.of(INDENT + "osmia: " + osmia.getFirst()), why);
    }

    /** Whether both servers give the same answer, or the file has a reason for the difference. */
    boolean isDefended() {
        return why.stream().noneMatch(line -> line.strip().equals("why:"));
    }

    @Override
    public String toString() {
        List<String> lines = new ArrayList<>(head);
        lines.addAll(answers);
        lines.addAll(why);
        return String.join("\n", lines);
    }
}
