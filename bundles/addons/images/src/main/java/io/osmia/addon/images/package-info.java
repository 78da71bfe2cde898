/** Finds and deploys newer images. */
@NullMarked
package io.osmia.addon.images;

import org.jspecify.annotations.NullMarked;
