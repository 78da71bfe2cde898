import { NodeActions } from '../actions/node.js';
import { html } from '../lib/preact.js';
import { diskSpace } from '../ui/disks.js';
import { EventTable } from '../ui/event-table.js';
import { bytes, cores } from '../ui/format.js';
import { useCall, useNodes, useWholeCluster } from '../ui/live.js';
import { ReservedMeter } from '../ui/meter.js';
import { nodeName, nodeRole, unreserved } from '../ui/overview.js';
import { Facts, Gone, Page, Pending, Section, Tabs } from '../ui/page.js';
import { ProblemList } from '../ui/problem-list.js';
import { href, useRedirect } from '../ui/route.js';
import { NodeState } from '../ui/state.js';
import { TaskTable } from '../ui/task-table.js';
import { labelTags, Time, tags } from '../ui/text.js';
import { Usage } from '../ui/usage.js';
import { NodeContainers } from './containers.js';

const EVIDENCE_MILLIS = 5000;

/** @param {{id: string, tab?: string, summary: Wire.ClusterSummary}} props */
export function Node({ id, tab, summary }) {
  const { data, error } = useNodes({ nodeIds: [id] });
  const node = data?.[0];
  if (!data) return html`<${Pending} error=${error} />`;
  if (!node) return html`<${ByName} name=${id} />`;
  return html`
    <${Page} title=${nodeName(node)} crumbs=${[['Nodes', href('nodes')]]}
      state=${html`<${NodeState} state=${node.state} availability=${node.availability} />`}
      actions=${html`<${NodeActions} node=${node} />`}>
      <${ProblemList} problems=${summary.concerns.filter((problem) => problem.id === id)} />
      <${Tabs} base=${['nodes', id]} names=${['Overview', 'Engine', 'Events']} current=${tab} />
      <${Tab} tab=${tab} node=${node} />
    <//>`;
}

/** @param {{tab?: string, node: Wire.NodeSummary}} props */
function Tab({ tab, node }) {
  if (tab === 'events') return html`<${EventTable} id=${node.id} />`;
  return tab === 'engine' ? html`<${Engine} node=${node} />` : html`<${Overview} node=${node} />`;
}

/** @param {{node: Wire.NodeSummary}} props */
function Engine({ node }) {
  const description = useCall('Control/GetNode', { nodeId: node.id }, JSON.stringify(node.engineLabels)).data?.node
    .description;
  const plugins = description?.engine?.plugins;
  return html`
    <${Facts} facts=${{
      Version: description?.engine?.engineVersion,
      Platform: description?.platform && `${description.platform.os}/${description.platform.architecture}`,
      Drivers: tags(plugins?.map((plugin) => `${plugin.type.toLowerCase()}: ${plugin.name}`)),
      'Engine labels': labelTags(node.engineLabels),
    }} />`;
}

/** @param {{node: Wire.NodeSummary}} props */
function Overview({ node }) {
  const evidence = useCall('Nodes/ListEvidence', { nodeIds: [node.id] }, node.state, EVIDENCE_MILLIS).data?.nodes[0];
  const space = useCall('Machines/GetSpace', { nodeId: node.id }, node.state, EVIDENCE_MILLIS).data;
  return html`
    <div class="columns">
      <${Section} title="Details">
        <${Facts} facts=${{
          Role: nodeRole(node),
          Address: node.address,
          Status: node.message,
          Heartbeat: evidence?.lastHeartbeat && html`<${Time} value=${evidence.lastHeartbeat} />`,
          'Last error': evidence?.lastError,
          'CPU reserved': reserved(node.reservedNanoCpus, node.nanoCpus, cores),
          'Memory reserved': reserved(node.reservedMemoryBytes, node.memoryBytes, bytes),
          'Memory available': space && bytes(space.availableMemoryBytes),
          'Disk space': space?.disks.map(diskSpace),
          Labels: labelTags(node.labels),
          Id: html`<code>${node.id}</code>`,
        }} />
      <//>
      <${Usage} selector=${{ nodeIds: [node.id] }} running=${node.tasks.running} command="osmia node top ${node.id}" />
    </div>
    <${TaskTable} owner=${{ nodeId: node.id }} title="Tasks" />
    ${useWholeCluster() && html`<${NodeContainers} nodeId=${node.id} />`}`;
}

/** @param {string} amount @param {string} capacity @param {(amount: string | number) => string} format */
const reserved = (amount, capacity, format) => html`
  ${format(amount)} <span class="muted">of ${format(capacity)}, ${format(unreserved(capacity, amount))} unreserved</span>
  <${ReservedMeter} reserved=${amount} capacity=${capacity} />`;

/** A machine that has joined again shares its name with its former node, which is down. @param {{name: string}} props */
function ByName({ name }) {
  const { data, error } = useNodes();
  const named = data?.filter((node) => node.hostname === name) ?? [];
  const id = (named.find((node) => node.state === 'READY') ?? named[0])?.id;
  useRedirect(id);
  return data && !id ? html`<${Gone} kind="node" id=${name} />` : html`<${Pending} error=${error} />`;
}
