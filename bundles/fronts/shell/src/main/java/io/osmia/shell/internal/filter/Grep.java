package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import java.io.BufferedReader;
import java.io.IOException;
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
            return Pattern.compile(pattern, ignoreCase ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        } catch (PatternSyntaxException e) {
            throw Failure.usage("'" + pattern + "' is no regular expression: " + e.getDescription());
        }
    }
}
