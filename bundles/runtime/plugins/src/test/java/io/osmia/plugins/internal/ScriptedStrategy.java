package io.osmia.plugins.internal;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** A strategy in a bundle, with the behaviour that a header of its manifest names. */
public final class ScriptedStrategy implements BundleActivator, SchedulingStrategy {

    public static final String BEHAVIOUR = "Test-Behaviour";

    private String behaviour = "";
    private int calls;

    @Override
    public void start(BundleContext context) {
        behaviour = context.getBundle().getHeaders().get(BEHAVIOUR);
        context.registerService(SchedulingStrategy.class, this, null);
    }

    @Override
    public void stop(BundleContext context) {}

    @Override
    public String name() {
        return "spread";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        Comparator<Candidate> good = Comparator.comparingInt(Candidate::activeTasks);
        return switch (behaviour) {
            case "changes" -> calls++ % 2 == 0 ? good : good.reversed();
            case "contradicts" -> (_, _) -> 1;
            case "throws" -> throw new IllegalStateException("no licence");
            default -> good;
        };
    }
}
