// Routes belong to a plugin, so the page runs its commands.
import { entries, Field, FormAction, texts } from '../actions/form.js';
import { runCommand } from '../api.js';
import { html } from '../lib/preact.js';
import { link } from '../ui/links.js';
import { useAnswer } from '../ui/live.js';
import { Empty, Page, Pending, Search, useFound } from '../ui/page.js';
import { routeLink } from '../ui/service-uses.js';
import { Failures, Notice, State } from '../ui/state.js';
import { Table } from '../ui/table.js';
import { Text, Time } from '../ui/text.js';

/** @typedef {{route: string, service: string, ready: string, requests: string, errors: string, latency: string, ends: string, problem: string}} Route */

const PERIOD_MILLIS = 5000;

/** @param {Route} route */
function certificate({ ends }) {
  if (!ends) return html`<span class="muted">–</span>`;
  const time = `${ends.replace(' ', 'T')}Z`;
  const valid = Date.parse(time) > Date.now();
  return html`<${State} tone=${valid ? 'good' : 'bad'}>${valid ? 'expires' : 'expired'} <${Time} value=${time} /><//>`;
}

/** @type {import('../ui/table.js').Column<Route>[]} */
const COLUMNS = [
  { name: 'Route', cell: ({ route }) => routeLink(route) },
  { name: 'Service', from: 'medium', cell: ({ service }) => link('service', service.split(/[: ]/)[0], service) },
  { name: 'Tasks', from: 'medium', width: '8rem', cell: ({ ready }) => ready.replace('/', ' of ') },
  {
    name: 'Requests, 5 min',
    from: 'medium',
    width: '9rem',
    key: (row) => Number(row.requests),
    cell: (row) => row.requests,
  },
  { name: '5xx', from: 'medium', width: '5rem', key: (row) => Number(row.errors), cell: (row) => row.errors },
  {
    name: 'Latency',
    from: 'wide',
    width: '7rem',
    key: (row) => Number.parseInt(row.latency, 10) || 0,
    cell: (row) => row.latency,
  },
  { name: 'Certificate', width: '11rem', key: ({ ends }) => ends, cell: certificate },
];

/** @param {FormData} form */
const enable = (form) =>
  runCommand('route enable', { '--email': entries(texts(form).email), '--no-proxy': form.has('own') ? ['true'] : [] });

export function Routes() {
  const { data, error } = useAnswer(() => runCommand('route ls', {}), [], PERIOD_MILLIS);
  const routes = (data ?? [])
    .flatMap((output) => output.table?.rows ?? [])
    .map(({ words: [route, service, ready, requests, errors, latency, ends, problem] }) => ({
      route,
      service,
      ready,
      requests,
      errors,
      latency,
      ends,
      problem,
    }));
  const found = useFound(routes, ({ route, service }) => [route, service]);
  if (!data) return html`<${Page} title="Routes"><${Pending} error=${error} /><//>`;
  const actions = html`
    <${Search} label="Find a route" />
    <${FormAction} forOperators primary label="Enable HTTPS" offered=${!routes.length || routes.some((route) => route.problem)}
      explanation="Deploys a proxy on ports 80 and 443 of every node, and requests certificates for all routes."
      submit=${enable}>
      <${Field} label="Email for Let's Encrypt" name="email" type="email" hint="By entering it you accept the terms of Let's Encrypt. Not needed for *.localhost names." />
      <label><input type="checkbox" name="own" />I run my own proxy</label>
    <//>`;
  return html`
    <${Page} title="Routes" actions=${actions}>
      ${data.map(({ warning }) => warning && html`<${Notice} tone="idle"><${Text} value=${warning} /><//>`)}
      <${Failures} failures=${found.map(({ route, problem }) => [route, problem])} />
      ${
        found.length
          ? html`<${Table} label="Routes" columns=${COLUMNS} rows=${found} />`
          : html`<${Empty} title=${routes.length ? 'No route matches' : 'No routes yet'}>To give a service an HTTPS address, add the label osmia.route, such as shop.example.org:80.<//>`
      }
    <//>`;
}
