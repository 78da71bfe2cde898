package io.osmia.shell.internal.thin;

import io.osmia.shell.internal.command.VersionCommand;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The message from the thin client to the manager.
 *
 * @param discovered whether errors have to say which socket was asked
 * @param environment only the variables that the words may name
 */
record ThinRequest(boolean discovered, boolean outputAtTerminal, boolean errorsAtTerminal,
        List<String> words, Map<String, String> environment) {

    /** @throws java.io.UTFDataFormatException for a text above 64 KiB */
    void write(DataOutputStream out) throws IOException {
        out.writeUTF(VersionCommand.text()[0]);
        out.writeBoolean(discovered);
        out.writeBoolean(outputAtTerminal);
        out.writeBoolean(errorsAtTerminal);
        out.writeInt(words.size());
        for (String word : words) {
            out.writeUTF(word);
        }
        out.writeInt(environment.size());
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            out.writeUTF(variable.getKey());
            out.writeUTF(variable.getValue());
        }
        out.flush();
    }

    /** Empty if the client has another version. */
    static Optional<ThinRequest> read(DataInputStream in) throws IOException {
        if (!in.readUTF().equals(VersionCommand.text()[0])) {
            return Optional.empty();
        }
        boolean discovered = in.readBoolean();
        boolean outputAtTerminal = in.readBoolean();
        boolean errorsAtTerminal = in.readBoolean();
        List<String> words = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            words.add(in.readUTF());
        }
        Map<String, String> environment = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            environment.put(in.readUTF(), in.readUTF());
        }
        return Optional.of(new ThinRequest(discovered, outputAtTerminal, errorsAtTerminal, words, environment));
    }
}
