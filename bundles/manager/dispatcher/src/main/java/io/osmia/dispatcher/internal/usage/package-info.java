/** Asks the nodes for the processor and memory that their tasks use. */
@NullMarked
package io.osmia.dispatcher.internal.usage;

import org.jspecify.annotations.NullMarked;
