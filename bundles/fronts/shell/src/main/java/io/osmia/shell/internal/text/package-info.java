/** Formats for the output of commands: tables, summaries, ages, JSON. */
@NullMarked
package io.osmia.shell.internal.text;

import org.jspecify.annotations.NullMarked;
