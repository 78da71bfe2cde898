// What the machines really use, whatever their tasks have reserved.
import { html, useMemo } from '../lib/preact.js';
import { useCall } from './live.js';
import { ReservedMeter } from './meter.js';

const SHORTEST_PERIOD_MILLIS = 5000;
const PERIOD_MILLIS_PER_NODE = 60;
const FULL = 0.9;

/** By the end of the engine's label; the worst comes first. */
const CONDITIONS = {
  'disk-stalled': 'disk stalled',
  'disk-full': 'disk full',
  pressure: 'overloaded',
  'memory-low': 'low on memory',
  'disk-low': 'low on disk',
};

/** By node id. Empty for a member of a team. @param {number} nodes */
export function useLoads(nodes) {
  const period = Math.max(SHORTEST_PERIOD_MILLIS, PERIOD_MILLIS_PER_NODE * nodes);
  const { data } = useCall('Statistics/ListMachineLoads', {}, period, period);
  return useMemo(() => new Map(data?.loads.map((load) => [load.nodeId, load])), [data]);
}

/** What a ready node is short of, if anything. @param {Wire.NodeSummary} node @param {Wire.MachineLoad} [load] */
export function shortage(node, load) {
  if (node.state !== 'READY' || node.availability !== 'ACTIVE') return undefined;
  const lasting = Object.entries(CONDITIONS).find(([name]) => `osmia.condition.${name}` in node.engineLabels);
  return lasting?.[1] ?? (load && Math.max(load.cpu, load.memory) > FULL ? 'fully loaded' : undefined);
}

/** A bar of the used share, with a mark at the reserved one. @param {{used?: number, reserved?: number}} props */
export const UseMeter = ({ used, reserved = 0 }) => html`
  <div class="use">
    <${ReservedMeter} reserved=${used} capacity=${1} />
    ${reserved > 0 && html`<span class="mark" style=${{ left: `${100 * Math.min(1, reserved)}%` }} />`}
  </div>`;
