package io.osmia.shell.internal.events;

import com.google.common.collect.Comparators;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.SinceFlag;
import io.osmia.shell.internal.command.Slots;
import io.osmia.shell.internal.command.Warning;
import io.osmia.text.VisibleText;
import io.osmia.transport.liveness.DeadConnection;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.ListChangesRequest;
import io.osmia.wire.osmia.ListChangesResponse;
import io.osmia.wire.osmia.OverviewsGrpc;
import io.osmia.wire.osmia.PastChange;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code osmia events} (rule 10.7). */
@Command(name = "events", description = {
    "Show changes of the cluster as they happen, one per line: time, type, event, name, short ID, and state.",
    "Ctrl-C ends it."})
public final class EventsCommand extends SessionCommand {

    public static final Entry ENTRY = Entry.command("events", EventsCommand::new).calling("Watch/Watch");

    /** Has a fixed length, which keeps the columns aligned. */
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int SHORT_ID = 12;
    private static final String ACTION = "WATCH_ACTION_";

    @Option(names = "--since", paramLabel = "TIME|VERSION", description = "Begin with the changes since a time, such as 10m, or after a version, if the manager still has them.")
    private String since = "";

    @Option(names = "--versions", description = "Begin each line with a version for --since. In a transaction with several changes, only the last line has one.")
    private boolean versions;

    @Mixin
    private final EventSelection selection = new EventSelection();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    private final NodeNameCache nodes;
    private final Slots slots;
    private long last;

    private EventsCommand(NodeConnection session) {
        super(session);
        this.nodes = new NodeNameCache(session);
        this.slots = new Slots(session);
    }

    @Override
    protected void run() throws Exception {
        WatchRequest.Builder request = WatchRequest.newBuilder().addAllEntries(selection.entries(session));
        if (since.matches("\\d{1,18}")) {
            request.setResumeFrom(Version.newBuilder().setIndex(Long.parseLong(since)));
        } else if (!since.isEmpty()) {
            request.setResumeFrom(printPast(request.build()));
        }
        // The context ends the call, because in a shell of the node the connection outlives the command.
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            call.call(() -> {
                followAcrossConnections(request);
                return this;
            });
        } catch (StatusRuntimeException e) {
            boolean interrupted = e.getStatus().getCode() == Status.Code.CANCELLED
                    && Thread.currentThread().isInterrupted();
            if (!interrupted) {
                throw explained(e);
            }
        }
    }

    /** Prints the changes since the time, and returns the version after them. */
    private Version printPast(WatchRequest request) {
        Instant from = SinceFlag.parse(since, session.now());
        ListChangesResponse past = OverviewsGrpc.newBlockingStub(session.client().channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT)
                .listChanges(ListChangesRequest.newBuilder().setWatch(request).build());
        boolean hasOlder = false;
        Instant time = Instant.EPOCH;
        for (PastChange change : past.getChangesList()) {
            // The removal of a task has no time, and gets that of the change before it.
            time = Comparators.max(time, Times.of(change.hasRemovedAt() ? change.getRemovedAt()
                    : ChangedObject.of(change.getEvent().getObject(), nodes, slots).meta().getUpdatedAt()));
            if (time.isBefore(from)) {
                hasOlder = true;
            } else {
                print(WatchMessage.newBuilder().addEvents(withoutTokens(change.getEvent())).build(), time);
            }
        }
        session.out().flush();
        if (!hasOlder) {
            Warning.print(session, "older events may be missing: a manager only keeps the last 1,000 since its start");
            session.err().flush();
        }
        return past.getVersion();
    }

    private RuntimeException explained(StatusRuntimeException e) {
        Status.Code code = e.getStatus().getCode();
        String text = Objects.requireNonNullElse(e.getStatus().getDescription(), code.toString());
        return switch (code) {
            case OUT_OF_RANGE -> Failure.refused("the manager no longer has all of these events (" + text
                    + "); without --since it shows new ones");
            case UNAVAILABLE -> last == 0
                    ? e
                    : e.getStatus()
                            .withDescription(text + "; --since " + last + " continues after the last change")
                            .asRuntimeException();
            default -> e;
        };
    }

    private void followAcrossConnections(WatchRequest.Builder request) {
        long start = request.hasResumeFrom() ? request.getResumeFrom().getIndex() : presentVersion();
        while (true) {
            try {
                follow(request.build());
                return;
            } catch (StatusRuntimeException e) {
                long position = Math.max(start, last);
                if (!DeadConnection.caused(e.getStatus()) || position == 0) {
                    throw e;
                }
                request.getResumeFromBuilder().setIndex(position);
            }
        }
    }

    /** A watch tells a version only with a change. 0 for a local node, and for a manager that does not tell it. */
    private long presentVersion() {
        if (!session.isInUsersFolder() || !(session.address() instanceof ManagerAddress.Remote)) {
            return 0;
        }
        ListChangesRequest.Builder few = ListChangesRequest.newBuilder();
        few.getWatchBuilder().addEntriesBuilder().setKind("node").setAction(WatchActionKind.WATCH_ACTION_REMOVE);
        return ExpectedStatus.emptyOn(() -> OverviewsGrpc.newBlockingStub(session.client().channel())
                .withDeadlineAfter(OsmiaClient.CALL_TIMEOUT).listChanges(few.build()).getVersion().getIndex(),
                Status.Code.UNIMPLEMENTED, Status.Code.PERMISSION_DENIED, Status.Code.UNAVAILABLE).orElse(0L);
    }

    private void follow(WatchRequest request) {
        Iterator<WatchMessage> messages = session.watch().watch(request);
        // checkError notices a closed pipe, as after head.
        while (messages.hasNext() && !session.out().checkError()) {
            WatchMessage message = messages.next();
            for (int i = 0; i < message.getEventsCount(); i++) {
                // Only the last event carries the version: --since must not skip the other events of a commit.
                WatchMessage.Builder alone = WatchMessage.newBuilder().addEvents(withoutTokens(message.getEvents(i)));
                if (i == message.getEventsCount() - 1 && message.hasVersion()) {
                    alone.setVersion(message.getVersion());
                }
                print(alone.build(), session.now());
            }
            last = Math.max(last, message.getVersion().getIndex());
            session.out().flush();
        }
    }

    /** Removes the join tokens, which SwarmKit managers send and JSON would show. */
    private static WatchMessage.Event withoutTokens(WatchMessage.Event event) {
        if (!event.getObject().hasCluster()) {
            return event;
        }
        WatchMessage.Event.Builder shown = event.toBuilder();
        shown.getObjectBuilder().getClusterBuilder().getRootCaBuilder().clearJoinTokens();
        return shown.build();
    }

    /** @param removed the time for a removal */
    private void print(WatchMessage alone, Instant removed) {
        if (output.printedLine(session.out(), alone)) {
            return;
        }
        WatchMessage.Event event = alone.getEvents(0);
        ChangedObject changed = ChangedObject.of(event.getObject(), nodes, slots);
        // A removed object only has the time of its last update.
        boolean dated = event.getAction() != WatchActionKind.WATCH_ACTION_REMOVE && changed.meta().hasUpdatedAt();
        Instant time = dated ? Times.of(changed.meta().getUpdatedAt()) : removed;
        String id = changed.id();
        String line = TIME.format(time)
                + String.format(
                        "  %-9s  %-6s  %s  %s  %s",
                        VisibleText.line(changed.kind()),
                        action(event.getAction()),
                        VisibleText.line(changed.name()),
                        VisibleText.line(id.substring(0, Math.min(id.length(), SHORT_ID))),
                        VisibleText.message(changed.state()));
        String version = alone.hasVersion() ? Long.toString(alone.getVersion().getIndex()) : "-";
        session.out().println((versions ? version + "  " : "") + line.stripTrailing());
    }

    private static String action(WatchActionKind action) {
        return action.name().replace(ACTION, "").toLowerCase(Locale.ROOT);
    }
}
