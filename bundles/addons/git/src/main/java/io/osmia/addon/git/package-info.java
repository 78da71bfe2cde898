/** Deploys stacks from git repositories. */
@NullMarked
package io.osmia.addon.git;

import org.jspecify.annotations.NullMarked;
