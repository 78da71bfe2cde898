// Nodes as boxes with their tasks. Each row of boxes asks for its tasks while it is near the screen.
import { html, useMemo } from '../lib/preact.js';
import { used, useFullestDisk } from './disks.js';
import { bytes, cores, counted, number, percent } from './format.js';
import { useNodes } from './live.js';
import { shortage, UseMeter } from './machine-use.js';
import { NodeTasks } from './node-tasks.js';
import { active, nodeName, nodeRole } from './overview.js';
import { href } from './route.js';
import { NodeState, State } from './state.js';
import { Text } from './text.js';
import { useWindow } from './window.js';

/** @typedef {{name: string, nodes: Wire.NodeSummary[]}} Group */

// In pixels, as in views.css; each includes the gap.
const BOX_WIDTH = 244;
const BOX_HEIGHT = 192;
const HEADING_HEIGHT = 32;

// Up to this many boxes are all drawn, grow with their content, and name their services.
const FEW_NODES = 24;

/** @param {{groups: Group[], loads: Map<string, Wire.MachineLoad>, marked: string}} props marked: the id of a service that stands out, or empty */
export function NodeBoxes({ groups, loads, marked }) {
  const { ref, from, to, width } = useWindow();
  const columns = Math.max(1, Math.floor(width / BOX_WIDTH));
  if (groups.reduce((sum, group) => sum + group.nodes.length, 0) <= FEW_NODES) {
    return html`
      <div class="groups" ref=${ref}>
        ${groups.map(
          (group) => html`
            <div key=${group.name} style=${{ '--columns': Math.min(columns, group.nodes.length) }}>
              ${group.name && html`<${Heading} group=${group} />`}<${Row} nodes=${group.nodes} loads=${loads} marked=${marked} named />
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
                ${nodes ? html`<${Row} nodes=${nodes} loads=${loads} marked=${marked} />` : html`<${Heading} group=${group} />`}
              </div>`,
          )
      }
    </div>`;
}

/** @param {Group[]} groups @param {number} columns */
function layOut(groups, columns) {
  /** @type {{top: number, group: Group, nodes?: Wire.NodeSummary[]}[]} */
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
function Heading({ group: { name, nodes } }) {
  const tasks = nodes.reduce((sum, node) => sum + active(node.tasks), 0);
  return html`
    <h3 class="group clip">
      <${Text} value=${name} limit=${120} />
      <span class="muted">${counted(nodes.length, 'node')}, ${counted(tasks, 'task')}</span>
    </h3>`;
}

/** @param {{nodes: Wire.NodeSummary[], loads: Map<string, Wire.MachineLoad>, marked: string, named?: boolean}} props */
function Row({ nodes, loads, marked, named }) {
  const detailed = useNodes({ nodeIds: nodes.map((node) => node.id) }).data;
  return html`
    <ul class="boxes">
      ${nodes.map(
        (node) => html`
          <${Box} key=${node.id} node=${node} load=${loads.get(node.id)} services=${detailed?.find((each) => each.id === node.id)?.services}
            marked=${marked} named=${named} />`,
      )}
    </ul>`;
}

/** @param {{node: Wire.NodeSummary, load?: Wire.MachineLoad, services?: Wire.ServiceTasks[], marked: string, named?: boolean}} props */
function Box({ node, load, services, marked, named }) {
  const disk = useFullestDisk(node);
  const short = shortage(node, load);
  return useMemo(
    () => html`
      <li class="box ${node.state === 'DOWN' ? 'down' : node.availability === 'ACTIVE' ? '' : 'inactive'} ${short ? 'strained' : ''}">
        <header>
          <a class="clip" href=${href('nodes', node.id)}><${Text} value=${nodeName(node)} /></a>
          ${node.role === 'MANAGER' && html`<span class="badge clip">${nodeRole(node)}</span>`}
          ${short ? html`<${State} tone="warn">${short}<//>` : html`<${NodeState} state=${node.state} availability=${node.availability} />`}
        </header>
        <${NodeTasks} tasks=${node.tasks} services=${services} marked=${marked} named=${named} />
        <footer>
          <${Use} name="CPU" share=${load?.cpu} reserved=${node.reservedNanoCpus} capacity=${node.nanoCpus} format=${cores} />
          <${Use} name="Memory" share=${load?.memory} reserved=${node.reservedMemoryBytes} capacity=${node.memoryBytes} format=${bytes} />
          ${disk && html`<${Use} name="Disk" share=${used(disk) / number(disk.totalBytes)} capacity=${disk.totalBytes} format=${bytes} />`}
        </footer>
      </li>`,
    [node, load, disk, services, marked, named],
  );
}

/** @param {{name: string, share?: number, reserved?: string, capacity: string, format: (amount: string) => string}} props */
const Use = ({ name, share, reserved, capacity, format }) => html`
  <span>${name}</span>
  <${UseMeter} used=${share} reserved=${number(reserved) / number(capacity)} />
  <span title=${reserved && `${format(reserved)} reserved`}>${number(capacity) ? [share !== undefined && `${percent(share, 1)} of `, format(capacity)] : 'unknown'}</span>`;
