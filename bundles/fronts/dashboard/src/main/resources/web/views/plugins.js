import { RolloutAction } from '../actions/rollout.js';
import { html, useState } from '../lib/preact.js';
import { byName, count, counted } from '../ui/format.js';
import { link } from '../ui/links.js';
import { Empty, Gone, Page, Pending, Section } from '../ui/page.js';
import { activePlugin, usePluginLists } from '../ui/plugin-lists.js';
import { href } from '../ui/route.js';
import { Notice, State } from '../ui/state.js';
import { Table, WrappingTable } from '../ui/table.js';
import { Text } from '../ui/text.js';
import { ShadowDecisions } from './plugin-shadows.js';

/** @typedef {import('../ui/plugin-lists.js').NodePlugins} NodePlugins */
/** @typedef {{nodes: NodePlugins[], onChanged: () => void}} Lists */

const UPDATE = 'Updates a plugin, one node at a time. The new version of an executor takes over the running tasks.';

/** @param {{id?: string}} props id: the name of a plugin */
export function Plugins({ id }) {
  const [changes, setChanges] = useState(0);
  const { data, error } = usePluginLists(changes);
  if (!data) return html`<${Page} title=${id ?? 'Plugins'}><${Pending} error=${error} /><//>`;
  return html`<${id ? One : All} name=${id} nodes=${data} onChanged=${() => setChanges((old) => old + 1)} />`;
}

/** An active plugin has a message if it does not work. @param {Wire.Plugin} plugin */
function condition({ state, message, executor }) {
  if (state !== 'active') return { tone: 'bad', word: state };
  if (!message) return { tone: 'good', word: 'active' };
  return executor ? { tone: 'idle', word: 'unavailable' } : { tone: 'warn', word: 'disabled' };
}

/** @type {import('../ui/table.js').Column<{id: string, copies: Wire.Plugin[]}>[]} */
const COLUMNS = [
  { name: 'Plugin', cell: ({ id }) => link('plugin', id, id) },
  {
    name: 'Purpose',
    width: '36%',
    cell: ({ copies }) => copies.find((copy) => copy.description)?.description,
  },
  { name: 'Kind', cell: ({ copies }) => copies[0].kind.replaceAll(',', ', ') },
  {
    name: 'Versions',
    cell: ({ copies }) =>
      [
        ...Map.groupBy(
          copies.filter((copy) => copy.state === 'active'),
          (copy) => copy.version,
        ),
      ]
        .map(([version, same], _, all) => (all.length > 1 ? `${version} on ${counted(same.length, 'node')}` : version))
        .join(', '),
  },
  {
    name: 'Nodes',
    cell: ({ copies }) => html`
      <div class="row">
        ${[...Map.groupBy(copies.map(condition), ({ word }) => word)].map(([word, same]) => html`<${State} tone=${same[0].tone}>${count(same.length)} ${word}<//>`)}
      </div>`,
  },
];

/** @param {Lists} props */
function All({ nodes, onChanged }) {
  const rows = [
    ...Map.groupBy(
      nodes.flatMap((node) => node.plugins),
      (plugin) => plugin.name,
    ),
  ]
    .map(([id, copies]) => ({ id, copies }))
    .sort((a, b) => byName(a.copies[0].kind, b.copies[0].kind) || byName(a.id, b.id));
  const added = rows.filter(({ copies }) => copies.some((copy) => !copy.shipped));
  const shipped = rows.filter((row) => !added.includes(row));
  const away = nodes.filter((node) => node.away);
  const actions = html`
    <${RolloutAction} label="Install" explanation="Installs a new plugin, one node at a time." nodes=${nodes} onChanged=${onChanged} />
    <${RolloutAction} label="Update" update explanation=${UPDATE} nodes=${nodes} onChanged=${onChanged} />`;
  return html`
    <${Page} title="Plugins" actions=${actions}>
      ${away.length > 0 && html`<${Notice} tone="warn">Could not list the plugins of ${counted(away.length, 'node')}. <${Text} value="${away[0].hostname}: ${away[0].away}" /><//>`}
      ${added.length > 0 && html`<${Section} title="Installed or replaced"><${WrappingTable} label="Installed plugins" columns=${COLUMNS} rows=${added} /><//>`}
      ${shipped.length > 0 && html`<${Section} title="Shipped with Osmia"><${WrappingTable} label="Plugins" columns=${COLUMNS} rows=${shipped} /><//>`}
      ${!rows.length && html`<${Empty} title="No plugins" command="osmia plugin install --all JAR" />`}
      <${ShadowDecisions} nodes=${nodes} />
    <//>`;
}

/** @type {import('../ui/table.js').Column<{node: NodePlugins, plugin?: Wire.Plugin}>[]} */
const NODE_COLUMNS = [
  { name: 'Node', cell: ({ node }) => link('node', node.id, node.hostname) },
  { name: 'Version', cell: ({ plugin }) => plugin?.version },
  {
    name: 'State',
    width: '9rem',
    cell({ node, plugin }) {
      const { tone, word } = plugin
        ? condition(plugin)
        : { tone: 'idle', word: node.away ? 'unknown' : 'not installed' };
      return html`<${State} tone=${tone}>${word}<//>`;
    },
  },
  { name: 'Previous version', from: 'medium', cell: ({ plugin }) => plugin?.formerVersion },
  { name: 'Message', from: 'medium', width: '36%', cell: ({ node, plugin }) => plugin?.message ?? node.away },
];

/** @param {Lists & {name: string}} props */
function One({ name, nodes, onChanged }) {
  const rows = nodes.flatMap((node) => {
    const own = node.plugins.filter((plugin) => plugin.name === name);
    return (own.length ? own : [undefined]).map((plugin) => ({ node, plugin }));
  });
  const kind = rows.find((row) => row.plugin)?.plugin?.kind;
  if (kind === undefined && !nodes.some((node) => node.away)) return html`<${Gone} kind="plugin" id=${name} />`;
  // After a rollout that stopped halfway, only the nodes with the newest version go back.
  const newest = nodes
    .flatMap((node) => activePlugin(node, name) ?? [])
    .filter((plugin) => plugin.formerVersion)
    .sort((a, b) => byName(b.version, a.version))[0];
  const actions = html`
    <${RolloutAction} label="Update" update explanation=${UPDATE} nodes=${nodes} onChanged=${onChanged} />
    <${RolloutAction} label="Roll back" offered=${Boolean(newest)} rollback=${newest ?? {}} onChanged=${onChanged}
      nodes=${nodes.filter((node) => node.away || activePlugin(node, name)?.version === newest?.version)}
      explanation="Rolls the nodes that have the newest version back to their previous version, one at a time." />`;
  return html`
    <${Page} title=${name} crumbs=${[['Plugins', href('plugins')]]} state=${kind && html`<span class="badge"><${Text} value=${kind} /></span>`} actions=${actions}>
      <${Section} title="Node by node"><${Table} label="Node by node" columns=${NODE_COLUMNS} rows=${rows} /><//>
      ${kind === 'strategy' && html`<${ShadowDecisions} nodes=${nodes} strategy=${name} />`}
    <//>`;
}
