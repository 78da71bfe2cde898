package io.osmia.api.metrics;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Adds metrics to the node's endpoint. A plugin of any kind can register an OSGi service of this type. The node puts
 * {@code osmia_plugin_} and the plugin's name before each name.
 */
@ConsumerType
public interface PluginMetrics {

    /**
     * The present values. It is called for each request to the endpoint, and has one second. No two may have the same name and labels,
     * and all with one name have the same type.
     */
    List<Metric> metrics();
}
