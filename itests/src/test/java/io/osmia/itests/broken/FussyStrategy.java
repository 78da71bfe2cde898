package io.osmia.itests.broken;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import java.util.Comparator;
import java.util.Map;

/** Its constructor refuses a divisor that is no number, and its order throws with a divisor of 0. */
public final class FussyStrategy implements SchedulingStrategy {

    public static final String COMPONENT = """
            <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="fussy" init="1">
              <implementation class="io.osmia.itests.broken.FussyStrategy"/>
              <service><provide interface="io.osmia.api.scheduling.SchedulingStrategy"/></service>
            </scr:component>""";
    public static final String METATYPE = """
            <MetaData>
              <OCD id="c"><AD id="divisor" type="String"/></OCD>
              <Designate pid="fussy"><Object ocdref="c"/></Designate>
            </MetaData>""";

    private final int divisor;

    public FussyStrategy(Map<String, Object> settings) {
        divisor = Integer.parseInt(settings.getOrDefault("divisor", "1").toString());
    }

    @Override
    public String name() {
        return "fussy";
    }

    @Override
    public Comparator<Candidate> order(TaskGroup group) {
        return Comparator.comparingInt(candidate -> candidate.activeTasks() / divisor);
    }
}
