/** Clusters of real processes under slow disks, slow messages, kills and power cuts. */
@NullMarked
package io.osmia.itests.chaos;

import org.jspecify.annotations.NullMarked;
