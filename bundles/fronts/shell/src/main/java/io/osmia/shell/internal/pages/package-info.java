/** Man pages and completions of the command line, written when the distribution is built. */
@NullMarked
package io.osmia.shell.internal.pages;

import org.jspecify.annotations.NullMarked;
