/** Plans: the control loops run on a fork of the store, and a record of what they do. */
@NullMarked
package io.osmia.control.internal.plan;

import org.jspecify.annotations.NullMarked;
