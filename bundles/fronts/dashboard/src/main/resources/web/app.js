// The entry point: chooses the view for the address.

import { html, render, useEffect, useErrorBoundary, useRef } from './lib/preact.js';
import { Frame } from './ui/frame.js';
import { useCall, useConnection, useStream } from './ui/live.js';
import { Empty, Page, Pending } from './ui/page.js';
import { href, useRoute } from './ui/route.js';
import { Audit } from './views/audit.js';
import { Backups } from './views/backups.js';
import { Cluster } from './views/cluster.js';
import { Configs } from './views/configs.js';
import { Containers } from './views/containers.js';
import { Events } from './views/events.js';
import { Networks } from './views/networks.js';
import { Node } from './views/node.js';
import { Nodes } from './views/nodes.js';
import { Plugins } from './views/plugins.js';
import { Problems } from './views/problems.js';
import { Routes } from './views/routes.js';
import { Secrets } from './views/secrets.js';
import { Service } from './views/service.js';
import { Services } from './views/services.js';
import { SignedOut } from './views/signed-out.js';
import { Stack } from './views/stack.js';
import { Deploy } from './views/stack-file.js';
import { Stacks } from './views/stacks.js';
import { Task } from './views/task.js';
import { Teams } from './views/teams.js';
import { Volumes } from './views/volumes.js';

/**
 * The views for #/NAME and for #/NAME/ID/TAB. Each gets the properties `id`, `tab` and `summary`.
 * @type {Map<string, unknown[]>}
 */
const VIEWS = new Map(
  Object.entries({
    cluster: [Cluster],
    services: [Services, Service],
    stacks: [Stacks, Stack],
    deploy: [Deploy],
    problems: [Problems],
    containers: [Containers],
    routes: [Routes],
    backups: [Backups],
    teams: [Teams],
    nodes: [Nodes, Node],
    networks: [Networks, Networks],
    secrets: [Secrets, Secrets],
    configs: [Configs, Configs],
    volumes: [Volumes, Volumes],
    tasks: [Services, Task],
    plugins: [Plugins, Plugins],
    events: [Events],
    audit: [Audit],
  }),
);

const Unknown = () => html`
  <${Page} title="No such page">
    <${Empty} title="There is no page at this address"><a href=${href()}>Show the cluster</a><//>
  <//>`;

/** Keeps the navigation usable if a view fails. @param {{children: unknown}} props */
function Guard({ children }) {
  const [error] = useErrorBoundary(reportError);
  return error ? html`<${Pending} error=${error} />` : children;
}

function App() {
  const { state, reason } = useConnection();
  const [name = 'cluster', id, tab] = useRoute().parts;
  const summary = useStream('Overviews/WatchSummary', {});
  // This request makes the leader sample more often for the charts.
  useCall('Statistics/ListUsage', { history: true }, summary.data?.leaderId, 60_000);
  const page = `${name}/${id}`;
  const shown = useRef(page);
  // As after loading a page, reading and the Tab key start at its top.
  useEffect(() => {
    if (shown.current === page) return;
    shown.current = page;
    scrollTo(0, 0);
    document.querySelector('main')?.focus({ preventScroll: true });
  }, [page]);
  if (state === 'refused') return html`<${SignedOut} reason=${reason} />`;
  const View = VIEWS.get(name)?.[id ? 1 : 0] ?? Unknown;
  return html`
    <${Frame} section=${name} summary=${summary.data}>
      <${Guard} key=${page}>
        ${summary.data ? html`<${View} id=${id} tab=${tab} summary=${summary.data} />` : html`<${Pending} error=${summary.error} />`}
      <//>
    <//>`;
}

render(html`<${App} />`, /** @type {HTMLElement} */ (document.getElementById('app')));
