/** Decides whether plugins must be signed, and verifies their signatures. */
@NullMarked
package io.osmia.plugins.internal.trust;

import org.jspecify.annotations.NullMarked;
