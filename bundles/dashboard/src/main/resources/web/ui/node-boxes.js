// Nodes as boxes with their tasks. Each row of boxes asks for its tasks while it is near the screen.
import { html, useMemo } from '../lib/preact.js';
import { bytes, cores, count, counted, number } from './format.js';
import { hue } from './links.js';
import { useNodes } from './live.js';
import { ReservedMeter } from './meter.js';
import { active, nodeName, nodeRole } from './overview.js';
import { href } from './route.js';
import { NodeState } from './state.js';
import { Text, visible } from './text.js';
import { useWindow } from './window.js';

/** @typedef {import('./overview.js').NodeSummary} NodeSummary */
/** @typedef {import('./overview.js').ServiceTasks} ServiceTasks */
/** @typedef {{name: string, nodes: NodeSummary[]}} Group */

// In pixels, as in views.css; each includes the gap.
const BOX_WIDTH = 244;
const BOX_HEIGHT = 176;
const HEADING_HEIGHT = 32;

// Up to this many boxes are all drawn, grow with their content, and name their services.
const FEW_NODES = 24;
const NAMED_SERVICES = 14;
const CELLS_OF_SERVICE = 8;
const CELLS_OF_NODE = 105;

/** The states of a task on a node, the most urgent first. */
export const CELL_STATES = /** @type {const} */ (['failed', 'starting', 'running']);

/** @param {{groups: Group[]}} props */
export function NodeBoxes({ groups }) {
  const { ref, from, to, width } = useWindow();
  const columns = Math.max(1, Math.floor(width / BOX_WIDTH));
  if (groups.reduce((sum, group) => sum + group.nodes.length, 0) <= FEW_NODES) {
    return html`
      <div class="groups" ref=${ref}>
        ${groups.map(
          (group) => html`
          <div key=${group.name} style=${{ '--columns': Math.min(columns, group.nodes.length) }}>
            ${group.name && html`<${Heading} group=${group} />`}<${Row} nodes=${group.nodes} named />
          </div>`,
        )}
      </div>`;
  }
  const { rows, height } = layOut(groups, columns);
  return html`
    <div class="rows" ref=${ref} style=${{ height: `${height}px`, '--columns': columns }}>
      ${
        width > 0 &&
        rows
          .filter((row) => row.top >= from && row.top < to)
          .map(
            ({ top, group, nodes }) => html`
        <div key=${nodes?.[0]?.id ?? group.name} style=${{ top: `${top}px` }}>
          ${nodes ? html`<${Row} nodes=${nodes} />` : html`<${Heading} group=${group} />`}
        </div>`,
          )
      }
    </div>`;
}

/** @param {Group[]} groups @param {number} columns */
function layOut(groups, columns) {
  /** @type {{top: number, group: Group, nodes?: NodeSummary[]}[]} */
  const rows = [];
  let top = 0;
  for (const group of groups) {
    if (group.name) {
      rows.push({ top, group });
      top += HEADING_HEIGHT;
    }
    for (let first = 0; first < group.nodes.length; first += columns, top += BOX_HEIGHT) {
      rows.push({ top, group, nodes: group.nodes.slice(first, first + columns) });
    }
  }
  return { rows, height: top };
}

/** @param {{group: Group}} props */
const Heading = ({ group }) => html`
  <h3 class="group clip">
    <${Text} value=${group.name} />
    <span class="muted">${counted(group.nodes.length, 'node')}, ${counted(
      group.nodes.reduce((sum, node) => sum + active(node.tasks), 0),
      'task',
    )}</span>
  </h3>`;

/** @param {{nodes: NodeSummary[], named?: boolean}} props */
function Row({ nodes, named }) {
  const detailed = useNodes({ nodeIds: nodes.map((node) => node.id) }).data;
  return html`
    <ul class="boxes">
      ${nodes.map(
        (node) => html`
        <${Box} key=${node.id} node=${node} services=${detailed?.find((each) => each.id === node.id)?.services} named=${named} />`,
      )}
    </ul>`;
}

/** @param {{node: NodeSummary, services?: ServiceTasks[], named?: boolean}} props */
function Box({ node, services, named }) {
  return useMemo(
    () => html`
    <li class="box ${node.state === 'DOWN' ? 'down' : node.availability === 'ACTIVE' ? '' : 'inactive'}">
      <header>
        <a class="clip" href=${href('nodes', node.id)}><${Text} value=${nodeName(node)} /></a>
        ${node.role === 'MANAGER' && html`<span class="badge clip">${nodeRole(node)}</span>`}
        <${NodeState} state=${node.state} availability=${node.availability} />
      </header>
      <${Tasks} node=${node} services=${services?.filter((service) => active(service.tasks))} named=${named} />
      <footer>
        <${Free} name="CPU" reserved=${node.reservedNanoCpus} capacity=${node.nanoCpus} format=${cores} />
        <${Free} name="Memory" reserved=${node.reservedMemoryBytes} capacity=${node.memoryBytes} format=${bytes} />
      </footer>
    </li>`,
    [node, services, named],
  );
}

/** @param {{node: NodeSummary, services?: ServiceTasks[], named?: boolean}} props */
function Tasks({ node, services, named }) {
  const total = active(node.tasks);
  if (!total || !services) return html`<p class="muted">${total ? counted(total, 'task') : 'No tasks'}</p>`;
  if (named && services.length <= NAMED_SERVICES) {
    return html`
      <ul class="named">
        ${services.map(
          (service) => html`
          <li>
            <a href=${href('services', service.serviceId)} title=${describe(service)} aria-label=${describe(service)}>
              <span class="clip"><${Text} value=${service.serviceName} /></span>
              <${Cells} services=${[service]} most=${CELLS_OF_SERVICE} />
            </a>
          </li>`,
        )}
      </ul>`;
  }
  return html`<${Cells} services=${services} most=${CELLS_OF_NODE} label=${states(node.tasks)} />`;
}

/** With a label, the cells stand alone, and each is a link for the mouse. @param {{services: ServiceTasks[], most: number, label?: string}} props */
function Cells({ services, most, label }) {
  const total = services.reduce((sum, service) => sum + active(service.tasks), 0);
  const room = total > most ? most - 3 : most;
  const cells = [];
  for (const state of CELL_STATES) {
    for (const service of services) {
      const classes = `cell ${state} ${hue(service.serviceId)}`;
      for (let n = 0; n < service.tasks[state] && cells.length < room; n++) {
        cells.push(
          label
            ? html`<a class=${classes} tabindex="-1" href=${href('services', service.serviceId)} title=${describe(service)} />`
            : html`<span class=${classes} />`,
        );
      }
    }
  }
  return html`<div class="cells" role="img" aria-label=${label} aria-hidden=${!label}>${cells}${total > room && html`<small>+${count(total - room)}</small>`}</div>`;
}

/** @param {import('./overview.js').TaskCounts} tasks */
const states = (tasks) =>
  CELL_STATES.filter((state) => tasks[state])
    .map((state) => `${count(tasks[state])} ${state}`)
    .join(', ');

/** @param {ServiceTasks} service */
const describe = (service) => `${visible(service.serviceName, 80)}: ${states(service.tasks)}`;

/** @param {{name: string, reserved: string, capacity: string, format: (amount: string | number) => string}} props */
const Free = ({ name, reserved, capacity, format }) => html`
  <span>${name}</span>
  <${ReservedMeter} reserved=${reserved} capacity=${capacity} />
  <span title="${format(reserved)} of ${format(capacity)} reserved">${format(Math.max(0, number(capacity) - number(reserved)))} free</span>`;
