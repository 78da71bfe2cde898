import { ApiError, call } from '../api.js';
import { undoWarning } from '../ui/updates.js';
import { Outdated } from './action.js';

const ATTEMPTS = 8;
const PAUSE_MILLIS = 100;

/** @typedef {import('./action.js').Change} Change */

/**
 * @param {string} serviceId @param {(spec: Wire.ServiceSpec) => unknown} edit
 * @param {Wire.UpdateServiceRequest['rollback']} [rollback] @returns {Promise<Change>}
 */
export async function updateService(serviceId, edit, rollback) {
  const { spec, version, apply } = await update(
    async () => (await call('Control/GetService', { serviceId })).service,
    edit,
    (spec, serviceVersion) => call('Control/UpdateService', { serviceId, serviceVersion, spec, rollback }),
  );
  return { planned: { updateService: { serviceId, serviceVersion: version, spec, rollback } }, apply };
}

/**
 * As {@link updateService}, for a change that the next deployment of the service's stack would undo.
 * @param {Wire.ServiceSummary} service @param {(spec: Wire.ServiceSpec) => unknown} edit
 * @param {Wire.UpdateServiceRequest['rollback']} [rollback]
 */
export async function updateInStack(service, edit, rollback) {
  const warnings = [await undoWarning(service.stack)];
  return { ...(await updateService(service.id, edit, rollback)), warnings };
}

/** @param {string} nodeId @param {(spec: Wire.NodeSpec) => unknown} edit @returns {Promise<Change>} */
export async function updateNode(nodeId, edit) {
  const { spec, version, apply } = await update(
    async () => (await call('Control/GetNode', { nodeId })).node,
    edit,
    (spec, nodeVersion) => call('Control/UpdateNode', { nodeId, nodeVersion, spec }),
  );
  return { planned: { updateNode: { nodeId, nodeVersion: version, spec } }, apply };
}

/**
 * An update of a service or a node. The version of an object also changes with its status, so the update is made with the newest
 * version, provided that the spec is still the one that the plan started from.
 * @template Spec
 * @param {() => Promise<{spec: Spec, meta: Wire.Meta}>} read
 * @param {(spec: Spec) => unknown} edit changes a copy of the spec; may be asynchronous
 * @param {(spec: Spec, version: Wire.Version) => Promise<unknown>} write
 */
async function update(read, edit, write) {
  const before = await read();
  const spec = structuredClone(before.spec);
  await edit(spec);
  async function version() {
    const now = await read();
    if (JSON.stringify(now.spec) !== JSON.stringify(before.spec))
      throw new Outdated('Someone else is changing this object. Show the plan again.');
    return now.meta.version;
  }
  // The status may change between the read and the update, and a follower may be behind the leader.
  async function apply() {
    for (let attempt = 1; ; attempt++) {
      try {
        return await write(spec, await version());
      } catch (error) {
        if (attempt === ATTEMPTS || !(error instanceof ApiError && error.reason === 'STALE_VERSION')) throw error;
        await new Promise((resolve) => setTimeout(resolve, attempt * PAUSE_MILLIS));
      }
    }
  }
  return { spec, version: await version(), apply };
}
