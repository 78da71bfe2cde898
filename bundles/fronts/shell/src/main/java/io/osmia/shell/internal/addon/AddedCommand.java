package io.osmia.shell.internal.addon;

import com.google.protobuf.Struct;
import com.google.protobuf.util.Values;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.ProtoJson;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.CommandOutput;
import io.osmia.wire.osmia.CommandSyntax;
import io.osmia.wire.osmia.CommandWords;
import io.osmia.wire.osmia.CommandsGrpc;
import io.osmia.wire.osmia.RunCommandRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Parses the words of a plugin's command, has the manager run it, and prints its output. */
final class AddedCommand extends SessionCommand {

    private static final int LARGEST_FILE_KIB = 1024;

    private final CommandSyntax syntax;
    private final RunCommandRequest.Builder request;
    private final Map<CommandSyntax.Parameter, ArgSpec> arguments = new LinkedHashMap<>();

    AddedCommand(NodeConnection session, CommandSyntax syntax, String fullName) {
        super(session);
        this.syntax = syntax;
        this.request = RunCommandRequest.newBuilder().setName(fullName);
    }

    /** picocli takes a description for a format with variables. */
    static String literal(String text) {
        return VisibleText.line(text).replace("%", "%%").replace("${", "$ {");
    }

    CommandSpec spec() {
        CommandSpec spec = CommandSpec.wrapWithoutInspection(this);
        for (CommandSyntax.Parameter parameter : syntax.getParametersList()) {
            ArgSpec argument = argument(parameter, spec.positionalParameters().size());
            arguments.put(parameter, argument);
            spec.add(argument);
        }
        return spec;
    }

    private static ArgSpec argument(CommandSyntax.Parameter parameter, int position) {
        String name = parameter.getName();
        String help = literal(parameter.getDescription());
        return switch (parameter.getKind()) {
            case "ARGUMENT" -> PositionalParamSpec.builder().index(String.valueOf(position)).arity("1").required(true)
                    .paramLabel(name).description(help).type(String.class).build();
            case "ARGUMENTS" -> PositionalParamSpec.builder().index(position + "..*").arity("0..*")
                    .paramLabel(name).description(help).type(String[].class).build();
            case "FLAG" -> OptionSpec.builder(name.equals("--quiet") ? new String[] {"-q", name} : new String[] {name})
                    .description(help).type(boolean.class).build();
            default -> OptionSpec.builder(name).arity("1").paramLabel(literal(parameter.getLabel())).description(help)
                    .type(String[].class)
                    .completionCandidates(parameter.getChoicesCount() == 0 ? null : parameter.getChoicesList()).build();
        };
    }

    @Override
    protected void run() {
        arguments.forEach((parameter, argument) -> {
            List<String> given = switch (argument.<@Nullable Object>getValue()) {
                case String one -> List.of(one);
                case String[] several -> List.of(several);
                case Boolean set when set -> List.of("true");
                case null, default -> List.of();
            };
            request.putValues(parameter.getName(),
                    CommandWords.newBuilder().addAllWords(given.stream().map(word -> value(parameter, word)).toList())
                            .build());
        });
        CommandsGrpc.newBlockingStub(session.client().channel()).runCommand(request.build())
                .forEachRemaining(this::print);
    }

    private String value(CommandSyntax.Parameter parameter, String word) {
        if (parameter.getChoicesCount() > 0 && !parameter.getChoicesList().contains(word)) {
            throw Failure.usage(parameter.getName() + " must be one of " + String.join(", ", parameter.getChoicesList())
                    + ", not '" + word + "'");
        }
        return parameter.getKind().equals("FILE") ? content(word) : word;
    }

    private String content(String file) {
        if (session.isInNode() && !file.equals("-")) {
            throw Failure.refused("in a shell of the node this command reads no file; give - and pipe the content in");
        }
        try (InputStream in = file.equals("-") ? session.surroundings().in() : Files.newInputStream(Path.of(file))) {
            return TextFile.text(in, LARGEST_FILE_KIB);
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file.equals("-") ? "standard input" : file, e));
        }
    }

    private void print(CommandOutput output) {
        switch (output.getOutputCase()) {
            case LINE ->
                Stream.of(output.getLine().split("\n", -1)).map(VisibleText::line).forEach(session.out()::println);
            case WARNING -> Warning.print(session, output.getWarning());
            case TABLE -> print(output.getTable());
            case FAILURE -> throw new Failure(output.getFailure().getExitCode(), output.getFailure().getMessage());
            case OUTPUT_NOT_SET -> {}
        }
        session.out().flush();
    }

    private void print(CommandOutput.Table table) {
        if (has("--quiet", "true")) {
            table.getRowsList().forEach(row -> session.out().println(VisibleText.line(row.getWords(0))));
        } else if (has("--format", "json")) {
            ProtoJson.printArray(session.out(), table.getRowsList().stream().map(row -> json(table, row)).toList());
        } else {
            TextTable text =
                    new TextTable(table.getColumnsList().stream().map(VisibleText::line).toArray(String[]::new));
            table.getRowsList().forEach(row -> text.row(row.getWordsList().toArray(String[]::new)));
            text.print(session.out());
        }
    }

    private boolean has(String flag, String value) {
        return request.getValuesOrDefault(flag, CommandWords.getDefaultInstance()).getWordsList().contains(value);
    }

    private static Struct json(CommandOutput.Table table, CommandWords row) {
        Struct.Builder object = Struct.newBuilder();
        for (int i = 0; i < table.getColumnsCount(); i++) {
            object.putFields(table.getColumns(i).toLowerCase(Locale.ROOT).replace(' ', '_'),
                    Values.of(row.getWords(i)));
        }
        return object.build();
    }
}
