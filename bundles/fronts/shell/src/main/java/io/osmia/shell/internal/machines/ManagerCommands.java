package io.osmia.shell.internal.machines;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.osmia.settings.node.OptionalBundle;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.ssh.Ssh;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ManagerBackups;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reaches a cluster with the command line of one of its managers, over the SSH login that the upgrade has. */
record ManagerCommands(Ssh manager) {

    List<Node> nodes() {
        return list("node", Node::newBuilder).map(Node.Builder::build).toList();
    }

    Cluster cluster() {
        return list("cluster", Cluster::newBuilder).findFirst().orElseThrow().build();
    }

    List<Concern> criticalProblems() {
        return list("problem", Concern::newBuilder).map(Concern.Builder::build)
                .filter(problem -> problem.getSeverity() == Concern.Severity.CRITICAL).toList();
    }

    /**
     * Has the managers write their scheduled backup now.
     *
     * @return the new file by the id of each manager that has written one; empty if the managers run without the bundle for backups
     */
    Map<String, String> backUp() {
        if (nodes().stream().filter(Node::hasManagerStatus).anyMatch(OptionalBundle.BACKUPS::isMissingOn)) {
            return Map.of();
        }
        Map<String, String> former = newestBackups();
        String error = "no manager has written one";
        try {
            manager.run("osmia", "cluster", "backup", "now");
        } catch (Failure e) {
            error = String.valueOf(e.getMessage()); // it may concern only a copy, or one of the managers
        }
        Map<String, String> written = newestBackups();
        written.entrySet().removeAll(former.entrySet());
        if (written.isEmpty()) {
            throw Failure.refused("the backup has failed, so nothing was changed: " + error);
        }
        return written;
    }

    private Map<String, String> newestBackups() {
        Map<String, String> files = new HashMap<>();
        list("cluster backup", ManagerBackups::newBuilder).filter(own -> own.getBackupsCount() > 0)
                .forEach(own -> files.put(own.getNodeId(), own.getBackupsList().getLast().getPath()));
        return files;
    }

    private <B extends Message.Builder> Stream<B> list(String kind, Supplier<B> builders) {
        List<B> objects = new ArrayList<>();
        try {
            String output = manager.run("osmia", (kind + " ls --format json").split(" "));
            for (JsonElement json : JsonParser.parseString(output).getAsJsonArray()) {
                objects.add(builders.get());
                JsonFormat.parser().ignoringUnknownFields().merge(json.toString(), objects.getLast());
            }
        } catch (InvalidProtocolBufferException | JsonParseException e) {
            throw Failure.refused(manager.target() + ": the output of 'osmia " + kind + " ls' cannot be read: "
                    + e.getMessage());
        }
        return objects.stream();
    }
}
