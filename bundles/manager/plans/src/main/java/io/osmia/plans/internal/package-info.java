/** Changes on a fork of the store: plans, trials, and the choice of tasks for a rebalance. */
@NullMarked
package io.osmia.plans.internal;

import org.jspecify.annotations.NullMarked;
