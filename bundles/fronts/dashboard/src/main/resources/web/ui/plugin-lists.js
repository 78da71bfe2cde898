// The plugins of all nodes. They are not in the store, so each node is asked through the leader.
import { call } from '../api.js';
import { useEffect, useState } from '../lib/preact.js';
import { useNodes } from './live.js';

/**
 * @typedef {{id: string, hostname: string, plugins: Wire.Plugin[], away: string}} NodePlugins away: why the node gave no list
 */

const AT_ONCE = 8;
const SHORTEST_PAUSE_MILLIS = 3000;
const PAUSE_MILLIS_PER_NODE = 60;

/** A shipped jar that an installed one overlays is shown only as the version of a rollback. @param {Wire.Plugin[]} plugins */
function withoutOverlaid(plugins) {
  const overlaid = plugins.filter((plugin) => plugin.state === 'overlaid');
  const shipped = (/** @type {Wire.Plugin} */ plugin) =>
    overlaid.find((other) => other.symbolicName === plugin.symbolicName)?.version ?? '';
  return plugins
    .filter((plugin) => !overlaid.includes(plugin))
    .map((plugin) => ({ ...plugin, formerVersion: plugin.formerVersion || shipped(plugin) }));
}

/** Only the node's labels report that an executor has no engine. @param {Wire.Plugin} plugin @param {Record<string, string>} labels */
function withEngineState(plugin, labels) {
  const label = `osmia.executor.${plugin.executor}`;
  if (plugin.message || labels[label] !== 'off') return plugin;
  return { ...plugin, message: labels[`${label}.off`] || 'Its container engine is not available.' };
}

/** @param {Wire.NodeSummary} node @returns {Promise<NodePlugins>} */
async function ask({ id, hostname, state, engineLabels }) {
  if (state !== 'READY') return { id, hostname, plugins: [], away: 'The node is down or not ready.' };
  const report = await call('NodePlugins/Order', { nodeId: id, list: {} }).catch((error) => ({
    list: undefined,
    refusal: { reason: error.message },
  }));
  const plugins = withoutOverlaid(report.list?.plugins ?? []).map((plugin) => withEngineState(plugin, engineLabels));
  return { id, hostname, plugins, away: report.refusal?.reason ?? '' };
}

/**
 * The lists are read again after a pause that grows with the cluster, and when `trigger` changes.
 * @param {unknown} trigger @returns {import('./live.js').Live<NodePlugins[]>} by host name
 */
export function usePluginLists(trigger) {
  const { data: nodes, error } = useNodes();
  const [data, setData] = useState(/** @type {NodePlugins[] | undefined} */ (undefined));
  useEffect(() => {
    if (!nodes) return undefined;
    let wanted = true;
    let timer = 0;
    const read = async () => {
      /** @type {NodePlugins[]} */
      const lists = [];
      const left = nodes.entries();
      const work = async () => {
        for (const [index, node] of left) if (wanted) lists[index] = await ask(node);
      };
      await Promise.all(Array.from({ length: AT_ONCE }, work));
      if (!wanted) return;
      setData(lists);
      pause();
    };
    const pause = () => {
      const millis = Math.max(SHORTEST_PAUSE_MILLIS, PAUSE_MILLIS_PER_NODE * nodes.length);
      timer = setTimeout(() => (document.hidden ? pause() : read()), millis);
    };
    read();
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [trigger, nodes?.map((node) => node.id + node.state + JSON.stringify(node.engineLabels)).join()]);
  return { data, error };
}

/** @param {NodePlugins} node @param {string} name */
export const activePlugin = (node, name) =>
  node.plugins.find((plugin) => plugin.name === name && plugin.state === 'active');
