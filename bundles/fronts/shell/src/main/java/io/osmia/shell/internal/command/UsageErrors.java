package io.osmia.shell.internal.command;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Words the error for arguments that picocli cannot parse. */
public final class UsageErrors {

    private UsageErrors() {}

    public static String text(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched) {
            CommandSpec command = e.getCommandLine().getCommandSpec();
            return ComposeFlags.advice(command, unmatched.getUnmatched())
                    .orElseGet(() -> UnknownWords.in(command, unmatched.getUnmatched()));
        }
        String message =
                String.valueOf(e.getMessage()).replaceFirst("positional parameter at index \\S+ \\((\\S+)\\)", "$1");
        int end = message.indexOf('\n');
        return invalidValue(e).orElse(end < 0 ? message : message.substring(0, end));
    }

    /** picocli's own texts name Java's types and constants. */
    private static Optional<String> invalidValue(ParameterException e) {
        ArgSpec argument = e.getArgSpec();
        if (argument == null || e.getValue() == null || argument.converters().length > 0) {
            return Optional.empty();
        }
        String place =
                argument instanceof OptionSpec flag ? "option '" + flag.longestName() + "'" : argument.paramLabel();
        return expected(argument.auxiliaryTypes()[0])
                .map(expected -> "Invalid value for " + place + ": give " + expected + ", not '" + e.getValue() + "'");
    }

    private static Optional<String> expected(Class<?> type) {
        if (type.isEnum()) {
            return Optional.of(Stream.of(type.getEnumConstants()).map(word -> word.toString().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(", ")).replaceFirst(", ([^,]*)$", " or $1"));
        }
        return Optional.ofNullable(switch (type.getSimpleName()) {
            case "int", "Integer", "long", "Long" -> "a whole number";
            case "float", "Float", "double", "Double" -> "a number";
            case "boolean", "Boolean" -> "true or false";
            default -> null;
        });
    }
}
