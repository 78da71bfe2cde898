/** Nodes inside the test's JVM, or inside small programs. */
@NullMarked
package io.osmia.itests.embed;

import org.jspecify.annotations.NullMarked;
