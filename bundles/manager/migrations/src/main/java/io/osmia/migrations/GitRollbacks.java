package io.osmia.migrations;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.model.Ownership;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Optional;

/**
 * Fails an unfinished commit of release 1.1.0 if one of its services has rolled back. That release wrote commits without deployments.
 * The add-on has a new deployment watch such a commit, which would accept the earlier rollback.
 */
final class GitRollbacks {

    private GitRollbacks() {}

    static List<Edit> edits(View view) {
        return GitRecord.edits(view, stack -> rolledBack(view, stack).ifPresent(service -> fail(stack, service)));
    }

    /** The name of the first such service. */
    private static Optional<String> rolledBack(View view, GitRecord stack) {
        JsonObject commit = stack.part("deployment");
        String began = GitRecord.text(commit, "began");
        if (commit.has("verdict") || !GitRecord.text(commit, "state").matches("WRITING|STARTING")
                || !began.matches("[0-9]{1,18}")) {
            return Optional.empty();
        }
        String name = GitRecord.text(stack.part("source"), "stack");
        return view.find(Table.SERVICES, By.ALL).stream()
                .filter(service -> Ownership.stack(service.getSpec().getAnnotations()).equals(name))
                .filter(service -> service.getUpdateStatus().getState().name().startsWith("ROLLBACK_"))
                .filter(service -> wasWritten(service, stack, Long.parseLong(began))).map(GitRollbacks::name).sorted()
                .findFirst();
    }

    /** A commit lists its services only after its last write. */
    private static boolean wasWritten(Service service, GitRecord stack, long began) {
        return GitRecord.text(stack.part("deployment"), "state").equals("STARTING")
                ? stack.part("deployment", "watched").has(name(service))
                : Times.of(service.getUpdateStatus().getStartedAt()).toEpochMilli() >= began;
    }

    private static void fail(GitRecord stack, String service) {
        String position = GitRecord.text(stack.part("deployment", "watched"), service);
        String failure =
                (position.isEmpty() ? "" : position + ": ") + "service " + service + ": its update was rolled back";
        JsonObject verdict = new JsonObject();
        verdict.add("deployments", new JsonArray());
        verdict.addProperty("ready", false);
        verdict.addProperty("failure", failure);
        verdict.addProperty("failedService", "");

        JsonObject commit = stack.part("deployment");
        commit.addProperty("state", "FAILED");
        commit.addProperty("reason", failure);
        commit.add("verdict", verdict);
    }

    private static String name(Service service) {
        return service.getSpec().getAnnotations().getName();
    }
}
