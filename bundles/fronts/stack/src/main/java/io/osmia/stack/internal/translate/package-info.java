/** Rewrites a document in the Compose reading to the keys of a stack file. */
@NullMarked
package io.osmia.stack.internal.translate;

import org.jspecify.annotations.NullMarked;
