package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "grep", description = "Print the lines that match a pattern.")
final class Grep extends PipeFilter {

    @Parameters(paramLabel = "PATTERN", description = "A regular expression.")
    private String pattern = "";

    @Option(names = {"-i", "--ignore-case"}, description = "Ignore case.")
    private boolean ignoreCase;

    @Option(names = {"-v", "--invert-match"}, description = "Print the lines that do not match.")
    private boolean invert;

    @Option(names = {"-E",
        "--extended-regexp"}, description = "Also read classes such as [[:digit:]]. Groups, | and + always work.")
    private boolean extended;

    Grep(NodeConnection session) {
        super(session);
    }

    @Override
    boolean filter() throws IOException {
        Pattern wanted = wanted();
        boolean found = false;
        try (BufferedReader lines = lines()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (wanted.matcher(line).find() != invert) {
                    found = true;
                    say(line);
                }
            }
        }
        return found;
    }

    private Pattern wanted() {
        try {
            return Pattern.compile(extended ? withJavaClasses() : pattern,
                    ignoreCase ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        } catch (PatternSyntaxException e) {
            throw Failure.usage("'" + pattern + "' is not a regular expression: " + e.getDescription());
        }
    }

    /** Java would take {@code [:digit:]} for a set of these letters. */
    private String withJavaClasses() {
        String translated = pattern;
        for (String name : List.of("Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct",
                "Space", "Upper", "XDigit")) {
            translated = translated.replace("[:" + name.toLowerCase(Locale.ROOT) + ":]", "\\p{" + name + "}");
        }
        return translated;
    }
}
