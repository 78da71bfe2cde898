/** Decides for each bind mount in the Compose reading whether it travels with the stack or stays on a node. */
@NullMarked
package io.osmia.stack.internal.mounts;

import org.jspecify.annotations.NullMarked;
