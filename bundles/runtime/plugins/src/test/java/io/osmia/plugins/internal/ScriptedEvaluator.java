package io.osmia.plugins.internal;

import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodePredicate;
import java.util.Set;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;

/** An evaluator in a bundle, with the behaviour that a header of its manifest names. */
public final class ScriptedEvaluator implements BundleActivator, ConstraintEvaluator {

    private String behaviour = "";
    private int calls;

    @Override
    public void start(BundleContext context) {
        behaviour = context.getBundle().getHeaders().get(ScriptedStrategy.BEHAVIOUR);
        context.registerService(ConstraintEvaluator.class, this, null);
    }

    @Override
    public void stop(BundleContext context) {}

    @Override
    public Set<String> keys() {
        return Set.of(behaviour.equals("capitals") ? "Acme.Tier" : "acme.tier");
    }

    @Override
    public NodePredicate compile(String key, Operator operator, String value) {
        return switch (behaviour) {
            case "changes" -> node -> calls++ % 2 == 0;
            case "contradicts" -> node -> true;
            case "throws" -> throw new IllegalStateException("no licence");
            case "choosy" -> throw new IllegalArgumentException("only gold is a tier");
            default -> node -> node.hostname().equals(value) == (operator == Operator.EQUAL);
        };
    }
}
