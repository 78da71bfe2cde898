package io.osmia.shell.internal.machines;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.OwnerOnlyFile;
import io.osmia.text.FileErrors;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a cluster with the command line of one of its managers, over the SSH login that the upgrade has. */
record ManagerCommands(Machine manager) {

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

    /** Only its owner may read the file. */
    void backUp(Path file) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            OwnerOnlyFile.write(file,
                    out -> manager.ssh().run(InputStream.nullInputStream(), out, "osmia", "cluster", "backup", "-"));
        } catch (IOException e) {
            throw Failure.refused("the backup has failed, so nothing was changed: " + FileErrors.text(file, e));
        }
    }

    private <B extends Message.Builder> Stream<B> list(String kind, Supplier<B> builders) {
        List<B> objects = new ArrayList<>();
        try {
            for (JsonElement json : JsonParser.parseString(manager.ssh().run("osmia", kind, "ls", "--format", "json"))
                    .getAsJsonArray()) {
                objects.add(builders.get());
                JsonFormat.parser().ignoringUnknownFields().merge(json.toString(), objects.getLast());
            }
        } catch (InvalidProtocolBufferException | JsonParseException e) {
            throw Failure.refused(manager.ssh().target() + ": the output of 'osmia " + kind + " ls' cannot be read: "
                    + e.getMessage());
        }
        return objects.stream();
    }
}
