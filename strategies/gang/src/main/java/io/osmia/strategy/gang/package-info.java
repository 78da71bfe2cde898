/** The strategy {@code gang}. */
@NullMarked
package io.osmia.strategy.gang;

import org.jspecify.annotations.NullMarked;
