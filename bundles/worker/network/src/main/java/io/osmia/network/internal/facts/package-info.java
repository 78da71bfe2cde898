/** What the leader has told this node about its networks. */
@NullMarked
package io.osmia.network.internal.facts;

import org.jspecify.annotations.NullMarked;
