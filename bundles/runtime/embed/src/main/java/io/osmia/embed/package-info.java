/** Runs nodes inside a Java program. {@link io.osmia.embed.Osmia} is the entry point. */
@NullMarked
package io.osmia.embed;

import org.jspecify.annotations.NullMarked;
