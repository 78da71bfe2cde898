package io.osmia.shell.internal.command;

import com.google.protobuf.Message;
import picocli.CommandLine.Mixin;

/** Base of the commands that show one object, as JSON or as a summary. */
public abstract class InspectCommand<T extends Message> extends SessionCommand {

    @Mixin
    private final OutputOptions.WithShortFlag output = new OutputOptions.WithShortFlag();

    protected InspectCommand(NodeConnection session) {
        super(session);
    }

    protected abstract T find();

    protected abstract void print(T object);

    @Override
    protected final void run() {
        T found = find();
        if (!output.printedJson(session.out(), found)) {
            print(found);
        }
    }
}
