/** {@code --plan} and the text of plans. */
@NullMarked
package io.osmia.shell.internal.plan;

import org.jspecify.annotations.NullMarked;
