package io.osmia.itests.broken;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.NodePredicate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.api.secrets.SecretAnswer;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.api.secrets.SecretRequest;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A plugin of four kinds, which its settings can turn against running tasks. */
public final class TierPlugin implements ConstraintEvaluator, NodeFilter, SchedulingStrategy, SecretProvider {
    /** Takes the default of the setting {@code word}, and the interface. */
    public static final String COMPONENT = """
        <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="tier" init="1">
          <implementation class="io.osmia.itests.broken.TierPlugin"/>
          <property name="word" value="%s"/>
          <service><provide interface="%s"/></service>
        </scr:component>""";
    public static final String METATYPE = """
        <MetaData>
          <OCD id="c"><AD id="word" type="String" default="%s"/></OCD>
          <Designate pid="tier"><Object ocdref="c"/></Designate>
        </MetaData>""";

    /** The plugin's name, and the node label that it reads. */
    private final String word;

    public TierPlugin(Map<String, Object> settings) {
        word = settings.get("word").toString();
    }

    @Override
    public String name() {
        return word;
    }

    @Override
    public Set<String> keys() {
        return Set.of("acme.tier");
    }

    @Override
    public NodePredicate compile(String key, ConstraintEvaluator.Operator operator, String value) {
        return node -> value.equals(node.nodeLabels().get(word)) == (operator == ConstraintEvaluator.Operator.EQUAL);
    }

    @Override
    public Optional<NodeFilter.Veto> veto(TaskGroup group, Candidate candidate) {
        return candidate.node().nodeLabels().containsKey(word) ? Optional.empty()
                : Optional.of(new NodeFilter.Veto("no label " + word, true));
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparingInt(Candidate::activeTasks);
    }

    @Override
    public SecretAnswer get(SecretRequest request) {
        return SecretAnswer.of("value");
    }
}
