import { JoinAction } from '../actions/join.js';
import { html } from '../lib/preact.js';
import { FullestDisk } from '../ui/disks.js';
import { bytes, cores, count } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useNodes } from '../ui/live.js';
import { Gauge } from '../ui/meter.js';
import { active, nodeName, nodeRole, nodeTexts } from '../ui/overview.js';
import { Empty, Page, Pending, Search, useFound } from '../ui/page.js';
import { NodeState } from '../ui/state.js';
import { Table } from '../ui/table.js';

/** @type {import('../ui/table.js').Column<Wire.NodeSummary>[]} */
const COLUMNS = [
  { name: 'Node', cell: (node) => link('node', node.id, nodeName(node)) },
  {
    name: 'State',
    width: '8.5rem',
    key: (node) => node.state + node.availability,
    cell: (node) => html`<${NodeState} state=${node.state} availability=${node.availability} />`,
  },
  { name: 'Role', from: 'medium', width: '7rem', cell: (node) => nodeRole(node).replace('manager, ', '') },
  { name: 'Address', from: 'widest', width: '9rem', cell: (node) => node.address },
  {
    name: 'Labels',
    from: 'widest',
    cell: (node) =>
      Object.entries(node.labels)
        .map(([key, value]) => `${key}=${value}`)
        .sort()
        .join(', '),
  },
  { name: 'Tasks', width: '4.75rem', number: true, cell: (node) => count(active(node.tasks)) },
  {
    name: 'CPU reserved',
    key: (node) => Number(node.reservedNanoCpus) / Number(node.nanoCpus) || 0,
    from: 'wide',
    width: '9rem',
    cell: (node) => html`<${Gauge} reserved=${node.reservedNanoCpus} capacity=${node.nanoCpus} format=${cores} />`,
  },
  {
    name: 'Memory reserved',
    key: (node) => Number(node.reservedMemoryBytes) / Number(node.memoryBytes) || 0,
    from: 'medium',
    width: '9rem',
    cell: (node) =>
      html`<${Gauge} reserved=${node.reservedMemoryBytes} capacity=${node.memoryBytes} format=${bytes} />`,
  },
];

// Each row of this column asks its node.
const MOST_DISKS = 24;
/** @type {(typeof COLUMNS)[number]} */
const DISK = {
  name: 'Disk used',
  from: 'wide',
  width: '8rem',
  key: false,
  cell: (node) => html`<${FullestDisk} node=${node} />`,
};

/** @param {{summary: Wire.ClusterSummary}} props */
export function Nodes({ summary }) {
  const { data: nodes, error } = useNodes();
  const found = useFound(nodes ?? [], nodeTexts);
  if (!nodes) return html`<${Pending} error=${error} />`;
  return html`
    <${Page} title="Nodes" actions=${html`<${Search} label="Find a node" /><${JoinAction} leaderId=${summary.leaderId} />`}>
      ${found.length ? html`<${Table} label="Nodes" columns=${found.length > MOST_DISKS ? COLUMNS : [...COLUMNS, DISK]} rows=${found} />` : html`<${Empty} title="No node matches" />`}
      
    <//>`;
}
