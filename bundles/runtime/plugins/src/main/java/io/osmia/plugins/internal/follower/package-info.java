/** A node's side of cluster-wide changes: carries out the leader's orders, and installs the desired plugins. */
@NullMarked
package io.osmia.plugins.internal.follower;

import org.jspecify.annotations.NullMarked;
