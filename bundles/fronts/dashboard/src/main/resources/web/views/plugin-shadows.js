// The choices of strategies that run in shadow, beside those of the strategy that places the tasks.
import { html } from '../lib/preact.js';
import { count, percent } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useCall } from '../ui/live.js';
import { Empty, Pending, Section } from '../ui/page.js';
import { Table } from '../ui/table.js';

/** @template T @typedef {import('../ui/table.js').Column<T>[]} Columns */

const PERIOD_MILLIS = 3000;

/** @type {Columns<Wire.ShadowTotal>} */
const TOTALS = [
  { name: 'Service', cell: (row) => link('service', row.serviceId, row.serviceName) },
  { name: 'Active', cell: (row) => row.strategy },
  { name: 'Shadow', cell: (row) => row.shadow },
  { name: 'Tasks', number: true, from: 'medium', cell: (row) => count(row.tasks) },
  { name: 'Different', number: true, cell: (row) => `${count(row.different)} (${percent(row.different, row.tasks)})` },
  { name: 'Problem', from: 'medium', width: '30%', cell: (row) => row.problem },
];

/**
 * @param {{nodes: {id: string, hostname: string}[], strategy?: string}} props strategy: only the comparisons with this
 *   one
 */
export function ShadowDecisions({ nodes, strategy }) {
  const { data, error } = useCall('Placements/ListShadowDecisions', {}, undefined, PERIOD_MILLIS);
  if (!data) return html`<${Pending} error=${error} />`;
  const selected = (/** @type {{strategy: string, shadow: string}} */ row) =>
    !strategy || row.strategy === strategy || row.shadow === strategy;
  const totals = data.totals.filter(selected);
  const differences = data.differences.filter(selected).reverse();
  const names = new Map(nodes.map((node) => [node.id, node.hostname]));
  const node = (/** @type {string} */ id) => (id ? link('node', id, names.get(id) ?? '') : 'no node');
  /** @type {Columns<Wire.ShadowDifference>} */
  const columns = [
    { name: 'Service', cell: (row) => link('service', row.serviceId, row.serviceName) },
    { name: 'Tasks', number: true, width: '4.5rem', cell: (row) => count(row.tasks) },
    { name: 'Active chose', cell: (row) => node(row.nodeId) },
    { name: 'Shadow chose', cell: (row) => node(row.shadowNodeId) },
    {
      name: "Shadow's rank of the active choice",
      from: 'medium',
      width: '30%',
      cell: (row) => row.rank > 0 && `${count(row.rank)} of ${count(row.nodes)}`,
    },
  ];
  return html`
    <${Section} title="Shadow decisions">
      ${
        totals.length
          ? html`<${Table} label="Shadow decisions" columns=${TOTALS} rows=${totals} />`
          : html`
            <${Empty} title="No placement strategy runs in shadow mode" command="osmia cluster update --label-add osmia.strategy.shadow=${strategy ?? 'binpack'}">
              In shadow mode, a strategy records the node it would choose for each new task, so you can compare it with the active one.
            <//>`
      }
    <//>
    ${differences.length > 0 && html`<${Section} title="Latest differences"><${Table} label="Latest differences" columns=${columns} rows=${differences} /><//>`}`;
}
