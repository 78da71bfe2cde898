/** The node's side of the cluster's Docker API: checks requests, and passes them to the container engine. */
@NullMarked
package io.osmia.agent.internal.engine;

import org.jspecify.annotations.NullMarked;
