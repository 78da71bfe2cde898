/** Tests of the documentation: its links, commands and examples. */
@NullMarked
package io.osmia.itests.manual;

import org.jspecify.annotations.NullMarked;
