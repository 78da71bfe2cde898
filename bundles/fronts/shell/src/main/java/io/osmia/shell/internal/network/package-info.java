/** The commands about networks. */
@NullMarked
package io.osmia.shell.internal.network;

import org.jspecify.annotations.NullMarked;
