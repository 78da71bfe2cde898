/** The cluster of the production guide on booted Debian systems. */
@NullMarked
package io.osmia.itests.machines;

import org.jspecify.annotations.NullMarked;
