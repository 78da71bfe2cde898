/** Access to the bundle that reads stacks, for controllers and for {@code osmia.v1.Stacks}. */
@NullMarked
package io.osmia.plugins.internal.stacks;

import org.jspecify.annotations.NullMarked;
