import { call } from '../api.js';
import { Outdated } from './action.js';

/** @typedef {import('../api.js').Message} Message */

const ATTEMPTS = 8;
const PAUSE_MILLIS = 100;

/**
 * An update of a service or a node. The version of an object also changes with its status, so the update is made with the newest
 * version, provided that the spec is still the one that the plan started from.
 * @param {'Service' | 'Node'} kind @param {string} id
 * @param {(spec: Message) => unknown} edit changes a copy of the spec; may be asynchronous
 * @param {Message} fields further fields of the request
 * @returns {Promise<import('./action.js').Change>}
 */
export async function update(kind, id, edit, fields = {}) {
  const name = kind.toLowerCase();
  const read = async () => (await call(`Control/Get${kind}`, { [`${name}Id`]: id }))[name];
  const before = await read();
  const spec = structuredClone(before.spec);
  await edit(spec);
  async function request() {
    const now = await read();
    if (JSON.stringify(now.spec) !== JSON.stringify(before.spec)) throw new Outdated('The spec has changed meanwhile.');
    return { [`${name}Id`]: id, [`${name}Version`]: now.meta.version, spec, ...fields };
  }
  // The status may change between the read and the update, and a follower may be behind the leader.
  async function apply() {
    for (let attempt = 1; ; attempt++) {
      try {
        return await call(`Control/Update${kind}`, await request());
      } catch (error) {
        if (attempt === ATTEMPTS || !String(error).includes('update out of sequence')) throw error;
        await new Promise((resolve) => setTimeout(resolve, attempt * PAUSE_MILLIS));
      }
    }
  }
  return {
    planned: { [`update${kind}`]: await request() },
    apply,
  };
}
