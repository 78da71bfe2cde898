/** Live summaries of the cluster, for pages and other clients that cannot read all tasks. */
@NullMarked
package io.osmia.control.internal.overview;

import org.jspecify.annotations.NullMarked;
