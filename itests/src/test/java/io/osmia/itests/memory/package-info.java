/** The largest requests and answers, at a manager with the smallest heap. */
@NullMarked
package io.osmia.itests.memory;

import org.jspecify.annotations.NullMarked;
