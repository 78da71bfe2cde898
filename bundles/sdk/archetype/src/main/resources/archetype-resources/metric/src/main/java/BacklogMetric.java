package ${package};

import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import java.io.File;
import org.osgi.service.component.annotations.Component;

/** The load is the number of files that wait in a folder. The query of the service names the folder. */
@Component
public final class BacklogMetric implements MetricSource {

    @Override
    public String name() {
        return "${artifactId}";
    }

    @Override
    public String unit() {
        return "files";
    }

    @Override
    public Reading measure(ScaledService service) {
        String[] files = new File(service.query()).list();
        // A load of 0 would scale the service down; a missing reading keeps its replicas.
        return service.query().isEmpty() || files == null
                ? Reading.missing("'" + service.query() + "' is no folder on the leader; set --autoscale-query")
                : Reading.of(files.length);
    }
}
