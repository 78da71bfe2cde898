/**
 * Promotes and demotes nodes (rule 8.7); not exported. {@link io.osmia.orchestrator.internal.roles.RoleRules} decides
 * the next step for a node, and {@link io.osmia.orchestrator.internal.roles.RoleManager} carries it out. Changes of the
 * raft group block, so they run on their own thread.
 */
@NullMarked
package io.osmia.orchestrator.internal.roles;

import org.jspecify.annotations.NullMarked;
