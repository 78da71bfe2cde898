package io.osmia.orchestrator.internal.roles;

import io.osmia.wire.swarmkit.NodeRole;

/** The next step that brings a node to its desired role. */
sealed interface RoleStep {

    /** The node has its desired role. */
    record Rest() implements RoleStep {}

    /** The role is to be written into the node object. */
    record Assign(NodeRole role) implements RoleStep {}

    /** The node has to leave the raft group first. */
    record Leave(MemberRequest request) implements RoleStep {}
}
