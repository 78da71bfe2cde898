package io.osmia.shell.internal.plan;

import io.osmia.client.OptimisticUpdate;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.process.ExitCode;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.PlanChange;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code --plan}. */
public final class PlanOptions {

    @Option(names = "--plan", description = "Dry run: show what would happen; --format json prints each step. Exit code 0: no change, 6: a change, 7: it would not converge.")
    private boolean plan;

    @Option(names = "--show-values", description = "In the plan, show the values of environment variables, command lines and options of drivers. They may contain passwords.")
    private boolean showsValues;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    public boolean isJson() {
        return output.isJson();
    }

    /** Also validates the flags. */
    public boolean isAsked() {
        if (!plan && output.isJson()) {
            throw Failure.usage("--format only applies to --plan; add --plan, or leave out --format");
        }
        if (!plan && showsValues) {
            throw Failure.usage("--show-values only applies to --plan; add --plan, or leave out --show-values");
        }
        return plan;
    }

    /** As {@link #isAsked()}, for a command that has {@code --wait}. */
    public boolean isAsked(boolean waits) {
        if (plan && waits) {
            throw Failure.usage("give either --plan or --wait");
        }
        return isAsked();
    }

    /**
     * Prints the plan, and returns the exit code.
     *
     * @param changes called again when one of its objects has changed meanwhile
     */
    public int show(NodeConnection session, Supplier<List<PlanChange>> changes) {
        GetPlanRequest.Builder request = GetPlanRequest.newBuilder().setShowValues(showsValues);
        GetPlanResponse planned = ask(session, () -> request.clearChanges().addAllChanges(changes.get()).build());
        GetPlanResponse response = PlannedImages.checked(session, request.getChangesList(), planned);
        if (!output.printedJson(session.out(), response)) {
            new PlanText(session.out()).print(response);
        }
        return switch (response.getOutcome()) {
            case NO_CHANGE -> ExitCode.DONE;
            case WOULD_NOT_CONVERGE -> ExitCode.WOULD_NOT_CONVERGE;
            default -> ExitCode.WOULD_CHANGE;
        };
    }

    /** Asks the leader; the request is made again when one of its objects has changed meanwhile. */
    public static GetPlanResponse ask(NodeConnection session, Supplier<GetPlanRequest> request) {
        return OptimisticUpdate.of(() -> session.plans().getPlan(request.get()));
    }
}
