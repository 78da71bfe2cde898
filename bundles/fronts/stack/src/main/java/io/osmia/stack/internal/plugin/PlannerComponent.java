package io.osmia.stack.internal.plugin;

import io.grpc.ManagedChannel;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import io.osmia.client.trial.StackPlanner;
import io.osmia.stack.internal.compose.DotEnv;
import io.osmia.stack.model.StackException;
import java.nio.file.InvalidPathException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.service.component.annotations.Component;

/** Offers stacks to the bundle that runs controllers. */
@Component
public final class PlannerComponent implements StackPlanner {

    @Override
    public StackPlan plan(ManagedChannel channel, OsmiaClient operator, StackRequest request) {
        return new ControllerPlan(channel, operator, request);
    }

    @Override
    public Optional<String> checksum(OsmiaClient client, StackRequest request) {
        try {
            return Optional.of(ControllerPlan.read(client.linearizable(), request, _ -> {}).checksum());
        } catch (StackException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    @Override
    public Map<String, String> variables(String text, Consumer<String> warnings) {
        return DotEnv.readSecret(text, warnings);
    }
}
