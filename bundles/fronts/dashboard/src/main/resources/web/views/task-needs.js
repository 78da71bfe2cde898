// What a waiting task needs, beside what each node has.
import { html } from '../lib/preact.js';
import { bytes, cores, counted, number } from '../ui/format.js';
import { link } from '../ui/links.js';
import { useCall, useNodes } from '../ui/live.js';
import { taskName, unreserved } from '../ui/overview.js';
import { Pending, Search, Section, useFound } from '../ui/page.js';
import { State } from '../ui/state.js';
import { WrappingTable } from '../ui/table.js';
import { labelTags, Text, tags } from '../ui/text.js';

/** @typedef {Wire.NodeSummary & {reasons: string[]}} Row */
/** @typedef {import('../ui/table.js').Column<Row> & {need: unknown}} Column */

// The reasons change with other tasks and with nodes, which no event of this task announces.
const PERIOD_MILLIS = 2000;
const MOST_NODES = 10;

const RESOURCES = /** @type {const} */ ([
  { name: 'CPU', field: 'nanoCpus', reserved: 'reservedNanoCpus', format: cores },
  { name: 'Memory', field: 'memoryBytes', reserved: 'reservedMemoryBytes', format: bytes },
]);

/** The nodes with the fewest vetoes come first. @param {{task: Wire.Task}} props */
export function TaskNeeds({ task }) {
  const { data, error } = useCall('Placements/ListObjections', { taskId: task.id }, undefined, PERIOD_MILLIS);
  const reasons = new Map(data?.nodes.map((node) => [node.nodeId, node.reasons]));
  const rows = (useNodes().data ?? [])
    .filter((node) => reasons.has(node.id))
    .map((node) => ({ ...node, reasons: reasons.get(node.id) ?? [] }))
    .sort((a, b) => a.reasons.length - b.reasons.length);
  const found = useFound(rows, (row) => [row.hostname, ...row.reasons]);
  const needs = [...resourceColumns(task.spec), ...labelColumns(task.spec)];
  // The first row has no node: it shows the needs.
  const columns = [nodeColumn(task), ...needs, REASON].map((column) => ({
    ...column,
    cell: (/** @type {Row | null} */ row) =>
      row ? column.cell(row) : column.need && html`<strong>${column.need}</strong>`,
  }));
  const shown = [...(needs.length ? [null] : []), ...found.slice(0, MOST_NODES)];
  return html`
    <${Section} title="Why it is pending" tools=${rows.length > MOST_NODES && html`<${Search} label="Search the nodes" />`}>
      ${data ? html`<${WrappingTable} label="Why it is pending" columns=${columns} rows=${shown} />` : html`<${Pending} error=${error} />`}
      ${found.length > MOST_NODES && html`<p class="muted">and ${counted(found.length - MOST_NODES, 'more node')}</p>`}
    <//>`;
}

/** @param {Wire.Task} task @returns {Column} */
const nodeColumn = (task) => ({
  name: 'Node',
  width: '15%',
  need: html`${link('task', task.id, taskName(task))} needs`,
  cell: (node) => link('node', node.id, node.hostname),
});

/** @type {Column} */
const REASON = {
  name: 'Reason',
  need: null,
  cell: ({ reasons }) =>
    reasons.length
      ? html`<span class="muted"><${Text} value=${reasons.join('; ')} limit=${1000} /></span>`
      : 'the node is eligible',
};

/** @param {Wire.TaskSpec} spec @returns {Column[]} */
function resourceColumns({ resources }) {
  return RESOURCES.filter(({ field }) => number(resources?.reservations?.[field])).map(
    ({ name, field, reserved, format }) => {
      const need = number(resources.reservations[field]);
      function cell(/** @type {Row} */ node) {
        const left = unreserved(node[field], node[reserved]);
        return html`<${State} tone=${left < need ? 'bad' : 'good'}>${format(left)}<//> <span class="muted">unreserved</span>`;
      }
      return { name, width: '19%', need: format(need), cell };
    },
  );
}

/** @param {Wire.TaskSpec} spec @returns {Column[]} */
function labelColumns({ placement }) {
  const constraints = placement?.constraints.filter((each) => each.includes('node.labels.')) ?? [];
  const cell = (/** @type {Row} */ node) => labelTags(node.labels) ?? html`<span class="muted">no labels</span>`;
  return constraints.length ? [{ name: 'Labels', width: '21%', need: tags(constraints), cell }] : [];
}
