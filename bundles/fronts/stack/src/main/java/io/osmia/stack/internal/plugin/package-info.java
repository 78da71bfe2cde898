/** Deploys the stacks of controllers. */
@NullMarked
package io.osmia.stack.internal.plugin;

import org.jspecify.annotations.NullMarked;
