/** {@code osmia dashboard}: a link to the pages of the cluster. */
@NullMarked
package io.osmia.shell.internal.dashboard;

import org.jspecify.annotations.NullMarked;
