/** Numbers about this node and its cluster, which Prometheus fetches over HTTP. */
@NullMarked
package io.osmia.metrics;

import org.jspecify.annotations.NullMarked;
