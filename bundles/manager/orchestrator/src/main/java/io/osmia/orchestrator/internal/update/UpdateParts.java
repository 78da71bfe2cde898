package io.osmia.orchestrator.internal.update;

import io.osmia.orchestrator.internal.start.RestartSupervisor;
import io.osmia.orchestrator.internal.task.SlotCheck;
import io.osmia.orchestrator.internal.task.TaskFactory;

/** The parts of an orchestrator that its updates use. */
record UpdateParts(SlotCheck check, TaskFactory tasks, RestartSupervisor restarts, UpdateHolds holds) {}
