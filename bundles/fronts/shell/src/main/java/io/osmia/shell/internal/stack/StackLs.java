package io.osmia.shell.internal.stack;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.stack.Stacks;
import io.osmia.text.VisibleText;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "ls", description = "List stacks.")
final class StackLs extends SessionCommand {

    @Option(names = {"-q", "--quiet"}, description = "Only names.")
    private boolean quiet;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    StackLs(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        Map<String, Long> stacks = new Stacks(session.client()).list();
        if (quiet) {
            stacks.keySet().forEach(name -> session.out().println(VisibleText.line(name)));
        } else if (!output.printedJson(session.out(), stacks.entrySet().stream().map(StackLs::json).toList())) {
            TextTable table = new TextTable("Name", "Services");
            stacks.forEach((name, services) -> table.row(name, services.toString()));
            table.print(session.out());
        }
    }

    private static Struct json(Map.Entry<String, Long> stack) {
        return Struct.newBuilder()
                .putFields("name", Value.newBuilder().setStringValue(stack.getKey()).build())
                .putFields("services", Value.newBuilder().setNumberValue(stack.getValue().doubleValue()).build())
                .build();
    }
}
