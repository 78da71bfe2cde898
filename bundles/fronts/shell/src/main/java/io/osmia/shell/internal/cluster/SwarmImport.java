package io.osmia.shell.internal.cluster;

import com.google.protobuf.Struct;
import com.google.protobuf.util.Structs;
import com.google.protobuf.util.Values;
import io.grpc.StatusRuntimeException;
import io.osmia.importer.Finding;
import io.osmia.importer.ImportPlan;
import io.osmia.importer.Swarm;
import io.osmia.importer.UnreadableSwarmException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.text.FileErrors;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Carries out {@code osmia cluster import}, and prints one row for each object of the swarm. */
record SwarmImport(NodeConnection session, OutputOptions output, boolean dryRun, boolean stopped) {

    void run(Path directory, Set<String> stacks, byte @Nullable [] unlockKey) {
        Swarm swarm = read(directory, unlockKey);
        swarm.warnings().forEach(warning -> Warning.print(session, warning));
        for (String stack : stacks) {
            if (!swarm.stacks().contains(stack)) {
                throw Failure.refused("nothing was imported: the swarm has no stack '" + stack + "'"
                        + (swarm.stacks().isEmpty() ? "" : "; it has " + String.join(", ", swarm.stacks())));
            }
        }
        ImportPlan plan = ImportPlan.of(swarm, stacks, session.client().linearizable().channel(), stopped);
        if (!dryRun) {
            apply(plan);
        }
        print(plan);
        long problems = plan.findings().stream().filter(finding -> finding.outcome().isProblem()).count();
        if (problems > 0) {
            throw Failure.refused(problems + " of the swarm's objects " + (dryRun ? "would not be" : "could not be")
                    + " imported; see the results 'refused' and 'differs'");
        }
    }

    private static Swarm read(Path directory, byte @Nullable [] unlockKey) {
        try {
            return Swarm.read(directory, unlockKey);
        } catch (UnreadableSwarmException e) {
            throw Failure.refused("nothing was imported: " + e.getMessage());
        } catch (IOException e) {
            Object file = e instanceof FileSystemException named ? named.getFile() : directory;
            throw Failure.refused("nothing was imported: " + FileErrors.text(file, e));
        }
    }

    private void apply(ImportPlan plan) {
        try {
            plan.apply();
        } catch (StatusRuntimeException e) {
            Warning.print(session, "the import ended after " + plan.applied() + " of " + plan.size()
                    + " changes; run it again for the rest");
            throw e;
        }
    }

    private void print(ImportPlan plan) {
        List<Finding> findings = plan.findings();
        if (output.printedJson(session.out(), findings.stream().map(SwarmImport::json).toList())) {
            return;
        }
        TextTable table = new TextTable("Type", "Name", "Result", "Message");
        findings.forEach(finding -> table.row(finding.kind(), finding.name(), result(finding), finding.detail()));
        table.print(session.out());
        session.out().println("\n" + plan.size() + (plan.size() == 1 ? " change" : " changes")
                + (dryRun ? " would be made." : " made."));
    }

    private static Struct json(Finding finding) {
        return Structs.of("type", Values.of(finding.kind()), "name", Values.of(finding.name())).toBuilder()
                .putFields("result", Values.of(result(finding)))
                .putFields("message", Values.of(finding.detail()))
                .build();
    }

    private static String result(Finding finding) {
        return finding.outcome().name().toLowerCase(Locale.ROOT);
    }
}
