import { RebalanceAction } from '../actions/rebalance.js';
import { DeployButton } from '../actions/stack.js';
import { html } from '../lib/preact.js';
import { byName, bytes, cores, count, counted, percent } from '../ui/format.js';
import { useNodes, useServices } from '../ui/live.js';
import { UseMeter, useLoads } from '../ui/machine-use.js';
import { NodeBoxes } from '../ui/node-boxes.js';
import { Shapes } from '../ui/node-tasks.js';
import { byCondition, nodeRole, nodeTexts } from '../ui/overview.js';
import { Empty, Page, Pending, Search, Section, Select, useFound } from '../ui/page.js';
import { ProblemList } from '../ui/problem-list.js';
import { href, useParameter } from '../ui/route.js';
import { NoServices } from '../ui/service-table.js';
import { State } from '../ui/state.js';
import { visible } from '../ui/text.js';

const NODE_LABEL = 'node.labels.';
const ENGINE_LABEL = 'engine.labels.';

/** @param {{summary: Wire.ClusterSummary}} props */
export function Cluster({ summary }) {
  const { data: nodes, error } = useNodes();
  const [key, setKey] = useParameter('group');
  const services = useServices().data ?? [];
  const [marked, setMarked] = useParameter('service');
  const found = useFound(nodes ?? [], nodeTexts);
  const loads = useLoads(summary.nodes);
  const open = summary.concerns.filter((problem) => !problem.acknowledgement);
  const acknowledged = summary.concerns.length - open.length;
  if (!nodes) return html`<${Pending} error=${error} />`;
  const tools = html`
    <${Shapes} />
    <${Select} label="Highlight" value=${marked} onChange=${setMarked}>
      <option value="">no service</option>
      ${services.map((service) => html`<option value=${service.id}>${visible(service.name)}</option>`)}
    <//>
    <${Select} label="Group by" value=${key} onChange=${setKey}>
      <option value="">nothing</option>
      <option value="node.role">role</option>
      <${Keys} title="Node labels" prefix=${NODE_LABEL} labels=${nodes.map((node) => node.labels)} />
      <${Keys} title="Engine labels" prefix=${ENGINE_LABEL} labels=${nodes.map((node) => node.engineLabels)} />
    <//>
    <${Search} label="Find a node" />`;
  return html`
    <${Page} title="Cluster" state=${!summary.concernsTotal && html`<${State} tone="good">nothing needs attention<//>`}
      actions=${html`<${RebalanceAction} subject="all services" serviceIds=${[]} offered=${summary.services > 0 && summary.nodes > 1} /><${DeployButton} />`}>
      <${Figures} summary=${summary} nodes=${nodes} loads=${loads} />
      ${open.length > 0 && html`<${Section} title="Needs attention"><${ProblemList} problems=${open} total=${summary.concernsTotal} /><//>`}
      ${acknowledged > 0 && html`<p class="muted"><a href=${href('problems')}>${counted(acknowledged, 'acknowledged problem')}</a></p>`}
      <${Section} title="Nodes" tools=${tools}>
        ${found.length ? html`<${NodeBoxes} groups=${grouped(found, key)} loads=${loads} marked=${marked} />` : html`<${Empty} title="No node matches" />`}
      <//>
      ${!summary.services && html`<${NoServices} />`}
    <//>`;
}

/** @param {{title: string, prefix: string, labels: Record<string, string>[]}} props */
function Keys({ title, prefix, labels }) {
  const keys = [...new Set(labels.flatMap((each) => Object.keys(each)))].sort(byName);
  return (
    keys.length > 0 &&
    html`
      <optgroup label=${title}>${keys.map((key) => html`<option value=${prefix + key}>${visible(key, 40)}</option>`)}</optgroup>`
  );
}

/**
 * @param {Wire.NodeSummary[]} nodes
 * @param {string} key as in a constraint
 * @returns {import('../ui/node-boxes.js').Group[]}
 */
function grouped(nodes, key) {
  if (!key) return [{ name: '', nodes }];
  const engine = key.startsWith(ENGINE_LABEL);
  const label = key.slice((engine ? ENGINE_LABEL : NODE_LABEL).length);
  const without = `without ${label}`;
  const groups = Map.groupBy(nodes, (node) => {
    if (key === 'node.role') return nodeRole(node) === 'worker' ? 'Workers' : 'Managers';
    const labels = engine ? node.engineLabels : node.labels;
    return Object.hasOwn(labels, label) ? `${label} = ${labels[label]}` : without;
  });
  return [...groups]
    .map(([name, members]) => ({ name, nodes: members }))
    .sort((a, b) => Number(a.name === without) - Number(b.name === without) || byName(a.name, b.name));
}

/** @param {{summary: Wire.ClusterSummary, nodes: Wire.NodeSummary[], loads: Map<string, Wire.MachineLoad>}} props */
function Figures({ summary, nodes, loads }) {
  const usable = nodes.filter((node) => node.state === 'READY' && node.availability !== 'DRAIN');
  const sum = (/** @type {keyof Wire.NodeSummary} */ field) =>
    usable.reduce((total, node) => total + Number(node[field]), 0);
  const used = (/** @type {'cpu' | 'memory'} */ share, /** @type {keyof Wire.NodeSummary} */ field) =>
    loads.size
      ? usable.reduce((total, node) => total + (loads.get(node.id)?.[share] ?? 0) * Number(node[field]), 0)
      : undefined;
  const { running, ...rest } = byCondition(summary.tasks);
  const others = Object.entries(rest)
    .filter(([, tasks]) => tasks)
    .map(([state, tasks]) => `${count(tasks)} ${state}`);
  return html`
    <dl class="figures card">
      <div><dt>Nodes ready</dt><dd><strong>${count(summary.readyNodes)} of ${count(summary.nodes)}</strong></dd></div>
      <div><dt>Managers reachable</dt><dd><strong>${summary.reachableManagers} of ${summary.managers}</strong></dd></div>
      <div><dt>Services</dt><dd><strong>${count(summary.services)}</strong></dd></div>
      <div><dt>Tasks running</dt><dd><span class="row"><strong>${count(running)}</strong>${others.join(', ')}</span></dd></div>
      <${Total} name="CPU" used=${used('cpu', 'nanoCpus')} reserved=${sum('reservedNanoCpus')} capacity=${sum('nanoCpus')} format=${cores} />
      <${Total} name="Memory" used=${used('memory', 'memoryBytes')} reserved=${sum('reservedMemoryBytes')} capacity=${sum('memoryBytes')} format=${bytes} />
    </dl>`;
}

/** @param {{name: string, used?: number, reserved: number, capacity: number, format: (amount: number) => string}} props */
function Total({ name, used, reserved, capacity, format }) {
  if (!capacity)
    return html`<div><dt>${name} used</dt><dd><span class="row"><strong>–</strong>no node is available</span></dd></div>`;
  return html`
    <div>
      <dt>${name} used</dt>
      <dd>
        <span class="row"><strong>${used === undefined ? '–' : percent(used, capacity)}</strong>of ${format(capacity)}</span>
        <${UseMeter} used=${(used ?? 0) / capacity} reserved=${reserved / capacity} />
        <span class="mark-key">${percent(reserved, capacity)} reserved</span>
      </dd>
    </div>`;
}
