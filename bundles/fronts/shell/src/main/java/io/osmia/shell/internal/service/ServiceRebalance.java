package io.osmia.shell.internal.service;

import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.osmia.RebalanceRequest;
import io.osmia.wire.osmia.ServiceMoves;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rebalance", description = "Move tasks to the nodes that their strategy would choose now, as a rolling update that moves as few tasks as possible.")
final class ServiceRebalance extends SessionCommand {

    @Parameters(paramLabel = "SERVICE", description = "Names, IDs or ID prefixes. Default: all replicated services that are not being updated.")
    private List<String> services = new ArrayList<>();

    @Option(names = "--max-moves", paramLabel = "N", description = "Move at most this many tasks in total.")
    private @Nullable Long maxMoves;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    ServiceRebalance(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        wait.check();
        if (maxMoves != null && maxMoves < 1) {
            throw Failure.usage("--max-moves must be 1 or more, not " + maxMoves);
        }
        boolean plans = plan.isAsked(wait.isAsked());
        RebalanceRequest request = RebalanceRequest.newBuilder()
                .addAllServiceIds(services.stream().map(session.client().services()::get).map(Service::getId).toList())
                .setMaxMoves(maxMoves == null ? 0 : maxMoves)
                .build();
        if (plans) {
            exitWith(plan.show(session, () -> List.of(PlanChange.newBuilder().setRebalance(request).build())));
            return;
        }
        List<ServiceMoves> moves = session.rebalancing().rebalance(request).getServicesList();
        if (moves.isEmpty()) {
            session.err().println("no task has to move");
        }
        for (ServiceMoves each : moves) {
            String text = each.getServiceName() + ": " + each.getTaskIdsCount()
                    + (each.getTaskIdsCount() == 1 ? " task moves" : " tasks move");
            output.print(session, each.getServiceId(), text, text);
        }
        session.out().flush();
        if (wait.isAsked()) {
            moves.forEach(this::await);
        }
    }

    private void await(ServiceMoves moves) {
        wait.await(session, session.client().services().get(moves.getServiceId()));
        var status = session.client().services().get(moves.getServiceId()).getUpdateStatus();
        if (UpdateCodes.of(status) == UpdateCode.REBALANCE_STOPPED) {
            throw Failure.refused("service " + moves.getServiceName() + ": " + status.getMessage());
        }
    }
}
