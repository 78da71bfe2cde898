package io.osmia.shell.internal.command;

import io.osmia.client.connect.LocalSockets;
import io.osmia.client.connect.NotReachableException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Adds the flags and commands of the command line to the client's message about a failed connection. */
public final class UnreachableText {

    private static final int NAMED_AT_MOST = 3;

    private UnreachableText() {}

    public static String of(NotReachableException e, NodeConnection session) {
        String message = String.valueOf(e.getMessage());
        return switch (e.reason()) {
            case NO_NODE -> message + noNode(
                    LocalSockets.listening().stream().filter(path -> !path.equals(session.socket())).toList(),
                    LocalSockets.hasUnit());
            case UNUSABLE_SOCKET -> message + " with --socket";
            case NO_PORT -> message.replaceFirst("the address", "--host");
            case UNKNOWN_HOST -> message + "; --host takes a manager's HOST:PORT";
            case NO_CERTIFICATE ->
                message + "; --certificates names the folder 'certificates' of a manager's state directory";
            case OTHER -> message;
        };
    }

    /** @param others the sockets of other nodes on this machine */
    static String noNode(List<Path> others, boolean packaged) {
        String text =
                " Start one with 'osmia quickstart' or 'osmia node --state-dir DIR', or name its socket with --socket";
        if (others.isEmpty()) {
            return packaged
                    ? text + ". The package's node starts with 'systemctl enable --now osmia', and logs to 'journalctl -u osmia'"
                    : text;
        }
        String more = others.size() > NAMED_AT_MOST ? " and " + (others.size() - NAMED_AT_MOST) + " more" : "";
        return text + " (on this machine, nodes listen at "
                + others.stream().limit(NAMED_AT_MOST).map(Path::toString).collect(Collectors.joining(", ")) + more
                + ")";
    }
}
