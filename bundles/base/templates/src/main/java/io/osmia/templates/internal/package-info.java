/** Parser, static check and evaluation of the template language. */
@NullMarked
package io.osmia.templates.internal;

import org.jspecify.annotations.NullMarked;
