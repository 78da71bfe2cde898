/** The executors of this node, and safe ways to call them: a hanging executor cannot block the node. */
@NullMarked
package io.osmia.agent.internal.hosting;

import org.jspecify.annotations.NullMarked;
