import { call } from '../api.js';
import { Outdated } from './action.js';

/** @typedef {import('../api.js').Message} Message */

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
  return {
    planned: { [`update${kind}`]: await request() },
    apply: async () => call(`Control/Update${kind}`, await request()),
  };
}
