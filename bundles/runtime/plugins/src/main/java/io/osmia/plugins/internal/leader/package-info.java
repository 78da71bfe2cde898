/** The leader's side of cluster-wide changes: sends orders to nodes, runs rollouts, and stores the desired plugins. */
@NullMarked
package io.osmia.plugins.internal.leader;

import org.jspecify.annotations.NullMarked;
