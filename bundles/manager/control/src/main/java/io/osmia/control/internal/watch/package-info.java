/** The Watch service: changes of the store as a stream (rule 9.2). */
@NullMarked
package io.osmia.control.internal.watch;

import org.jspecify.annotations.NullMarked;
