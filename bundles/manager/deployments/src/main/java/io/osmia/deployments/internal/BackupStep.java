package io.osmia.deployments.internal;

import io.osmia.control.RefusedException;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.DeployedService;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Saves the services of one deployment before its first write, one slot after the other, because a backup may stop its task. */
final class BackupStep {

    /** A later update would restart the services far from its schedule, and with an old backup. */
    private static final Duration LONGEST = Duration.ofHours(3);

    private final DeploymentParts parts;
    /** The slots whose backup this leader has begun. One that has failed under a former leader is tried again. */
    private final Set<String> begun = new TreeSet<>();

    BackupStep(DeploymentParts parts) {
        this.parts = parts;
    }

    Finding advance(Deployment deployment) {
        Instant submitted = Times.of(deployment.getSubmitted());
        if (submitted.plus(LONGEST).isBefore(parts.access().clock().now())) {
            return failed("", "the backups were not ready within " + LONGEST.toHours() + " hours"
                    + (deployment.getState() == Deployment.State.WAITING ? ": " + deployment.getReason() : ""));
        }
        for (DeployedService change : deployment.getChangesList()) {
            Finding finding = Specs.service(parts.view(), change.getName())
                    .filter(service -> ServiceSettings.BACKUP.isSet(service.getSpec()))
                    .map(service -> save(service, change.getName(), submitted)).orElse(Finding.DONE);
            if (!finding.equals(Finding.DONE)) {
                return finding;
            }
        }
        return Finding.DONE;
    }

    private Finding save(Service service, String name, Instant submitted) {
        Finding busy = new Finding.Busy("saving service " + name);
        List<SlotVolumes> slots = parts.backups().slots(service.getId());
        if (slots.stream().anyMatch(slot -> slot.getOperation().getStep() != VolumeOperation.Step.ENDED)) {
            return busy;
        }
        ServiceConvergence tasks = parts.tasks(parts.view(), service).convergence();
        if (tasks.getState() != ServiceConvergence.State.CONVERGED) {
            return tasks.getWaitingCount() == 0 ? busy : waiting(name, tasks.getWaiting(0).getName() + " is not ready");
        }
        for (SlotVolumes slot : slots) {
            String fault = slot.getBackupError().isEmpty() ? slot.getBackupDoubt() : slot.getBackupError();
            if (isScaledAway(service, slot) || (fault.isEmpty() && !Times.of(slot.getBackedUp()).isBefore(submitted))) {
                continue;
            }
            if (slot.getStopped()) {
                return waiting(name, name + "." + slot.getSlot() + " is stopped");
            }
            if (parts.backups().veto(slot).orElse(null) instanceof String veto) {
                return waiting(name, veto);
            }
            if (!begun.add(name + "." + slot.getSlot()) && slot.hasOperation()) {
                return failed(name, "it has no good backup" + (fault.isEmpty() ? "" : ": " + fault));
            }
            try {
                parts.backups().begin(slot);
                return busy;
            } catch (RefusedException e) {
                return failed(name, "it has no good backup: " + e.refusal().text());
            }
        }
        return slots.isEmpty() ? failed(name, "it has no good backup: no node has its volumes") : Finding.DONE;
    }

    /** The record of a slot outlives it. A backup command would find no task there, and the update starts none. */
    private boolean isScaledAway(Service service, SlotVolumes slot) {
        return service.getSpec().getReplicated().getReplicas() > 0
                && parts.view().find(Table.TASKS, By.slot(service.getId(), slot.getSlot())).isEmpty();
    }

    private static Finding waiting(String service, String why) {
        return new Finding.Waiting("the backup of service " + service + " waits: " + why, false);
    }

    private static Finding failed(String service, String why) {
        return new Finding.Failed(DeploymentFailure.Cause.NO_BACKUP, service, "", why);
    }
}
