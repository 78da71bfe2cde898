/** The records of changes and refusals. */
@NullMarked
package io.osmia.listener.audit;

import org.jspecify.annotations.NullMarked;
