package io.osmia.control.internal.watch;

import com.google.protobuf.Message;
import io.osmia.control.Redaction;
import io.osmia.store.Change;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.PastChange;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Extension;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Object;
import io.osmia.wire.swarmkit.Resource;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Converts a commit to the messages of a watch. */
final class Messages {

    /**
     * Size in bytes from which the events of a commit continue in another message. A commit that removes many objects is
     * small in the log, but not here, and clients take 4 MiB at most.
     */
    private static final int LARGE = 1 << 20;

    private static final int LIST_CHANGES = 1_000;
    private static final int LIST_BYTES = 3 << 20;

    private final WatchFilter wanted;
    private final boolean withOld;
    private final TeamScope scope;

    /** Chosen on the thread of the call, where the caller is known. */
    private final UnaryOperator<WatchMessage> redaction = Redaction.forCaller();

    /** @param withOld whether updates come with the former object */
    Messages(WatchFilter wanted, boolean withOld, TeamScope scope) {
        this.scope = scope;
        this.wanted = wanted;
        this.withOld = withOld;
    }

    /**
     * The selected changes of a commit; no message if there are none. Only the last message has the version, so a
     * client that resumes from it has seen the whole commit (rule 9.2.3).
     */
    List<WatchMessage> of(History.Kept commit) {
        List<WatchMessage> messages = new ArrayList<>();
        WatchMessage.Builder message = WatchMessage.newBuilder();
        int bytes = 0;
        for (Change<?> change : commit.changes()) {
            if (wanted.has(change) && scope.sees(change.object())) {
                WatchMessage.Event event = event(change);
                if (bytes > 0 && bytes + event.getSerializedSize() > LARGE) {
                    messages.add(message.build());
                    message = WatchMessage.newBuilder();
                    bytes = 0;
                }
                message.addEvents(event);
                bytes += event.getSerializedSize();
            }
        }
        if (bytes > 0) {
            messages.add(message.setVersion(Version.newBuilder().setIndex(commit.version())).build());
        }
        messages.replaceAll(redaction);
        return messages;
    }

    /** As many of the latest selected changes as fit into a list, the oldest first. */
    List<PastChange> latest(List<History.Kept> commits) {
        List<PastChange> newestFirst = new ArrayList<>();
        int bytes = 0;
        for (History.Kept commit : commits.reversed()) {
            for (WatchMessage.Event event : of(commit).stream().flatMap(message -> message.getEventsList().stream())
                    .toList().reversed()) {
                bytes += event.getSerializedSize();
                if (bytes > LIST_BYTES || newestFirst.size() == LIST_CHANGES) {
                    return newestFirst.reversed();
                }
                PastChange.Builder change = PastChange.newBuilder().setEvent(event);
                if (event.getAction() == WatchActionKind.WATCH_ACTION_REMOVE && !event.getObject().hasTask()) {
                    change.setRemovedAt(Times.of(commit.added()));
                }
                newestFirst.add(change.build());
            }
        }
        return newestFirst.reversed();
    }

    private WatchMessage.Event event(Change<?> change) {
        WatchMessage.Event.Builder event = WatchMessage.Event.newBuilder()
                .setAction(Actions.of(change.kind()))
                .setObject(object(change.object()));
        Message former = change.former();
        if (withOld && former != null) {
            event.setOldObject(object(former));
        }
        return event.build();
    }

    private Object object(Message stored) {
        Object.Builder object = Object.newBuilder();
        return switch (stored) {
            case Node o -> object.setNode(scope.shown(o)).build();
            case Service o -> object.setService(o).build();
            case Network o -> object.setNetwork(o).build();
            case Task o -> object.setTask(o).build();
            case Cluster o -> object.setCluster(Redaction.clusterWithoutTokens(o)).build();
            case Secret o -> object.setSecret(Redaction.secret(o)).build();
            case Resource o -> object.setResource(o).build();
            case Extension o -> object.setExtension(o).build();
            case Config o -> object.setConfig(o).build();
            case Volume o -> object.setVolume(o).build();
            default -> throw new IllegalArgumentException(stored.getDescriptorForType().getFullName());
        };
    }
}
