package io.osmia.shell.internal.cluster;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.TransferMeter;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.Transfer;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Shows at a terminal how far the nodes have come with their copies of images, until it is closed. A short copy prints nothing. */
public final class ImageProgress implements AutoCloseable {

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());

    public ImageProgress(NodeConnection session, List<Node> nodes) {
        if (AtTerminal.is(session.err())) {
            long seconds = TransferMeter.INTERVAL.toSeconds();
            var _ = timer.scheduleWithFixedDelay(() -> show(session, nodes), seconds, seconds, TimeUnit.SECONDS);
        }
    }

    private static void show(NodeConnection session, List<Node> nodes) {
        List<Transfer> images =
                TransferNotes.ask(session).stream().filter(transfer -> transfer.getKind().equals("image")).toList();
        TransferNotes.lines(images, nodes).forEach(line -> session.err().println(VisibleText.line(line)));
        session.err().flush();
    }

    @Override
    public void close() {
        timer.close();
    }
}
