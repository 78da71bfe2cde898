package io.osmia.shell.internal.command;

import com.google.protobuf.Message;
import io.osmia.shell.internal.text.ProtoJson;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Option;

/** {@code --format}: a table or JSON. Each method returns whether it has printed. */
public class OutputOptions {

    public enum Format {
        TABLE,
        JSON
    }

    @Option(names = "--format", paramLabel = "table|json", defaultValue = "table", description = "Output format: table (default) or json, with the field names of the protocol.")
    Format format = Format.TABLE;

    public boolean isJson() {
        return format == Format.JSON;
    }

    /** Prints an array if the format is JSON; otherwise the caller prints its table. */
    public boolean printedJson(PrintStream out, Collection<? extends Message> messages) {
        if (isJson()) {
            ProtoJson.printArray(out, messages);
        }
        return isJson();
    }

    /** Prints the objects if the format is JSON; a single object is printed without an array. */
    public boolean printedNamed(PrintStream out, List<? extends Message> named) {
        return named.size() == 1 ? printedJson(out, named.getFirst()) : printedJson(out, named);
    }

    /** Prints the object as one line if the format is JSON, so that a stream can be parsed line by line. */
    public boolean printedLine(PrintStream out, Message message) {
        if (isJson()) {
            out.println(ProtoJson.line(message));
        }
        return isJson();
    }

    /** Prints the object if the format is JSON. */
    public boolean printedJson(PrintStream out, Message message) {
        if (isJson()) {
            out.println(ProtoJson.object(message));
        }
        return isJson();
    }

    /** With Docker's {@code inspect -f}. Lists have that letter for {@code --filter}. */
    public static final class WithShortFlag extends OutputOptions {

        @Option(names = "-f", paramLabel = "table|json", description = "Short for --format.")
        private Format brief = Format.TABLE;

        @Override
        public boolean isJson() {
            return brief == Format.JSON || super.isJson();
        }
    }
}
