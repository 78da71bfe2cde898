import { DeployButton } from '../actions/stack.js';
import { html } from '../lib/preact.js';
import { byName, count, counted } from '../ui/format.js';
import { link, listed } from '../ui/links.js';
import { useServices, useWholeCluster } from '../ui/live.js';
import { isJob, portText } from '../ui/overview.js';
import { Empty, Page, Pending, Search, useFound } from '../ui/page.js';
import { mostUrgent, ServiceState } from '../ui/service-state.js';
import { routeLink } from '../ui/service-uses.js';
import { Table } from '../ui/table.js';
import { Commits } from '../ui/updates.js';
import { DeploymentState, useLastDeployments } from './stack-deployments.js';
import { OwnTeams } from './teams.js';

/** @type {import('../ui/table.js').Column<{id: string, services: Wire.ServiceSummary[], deployment?: Wire.Deployment}>[]} */
const COLUMNS = [
  { name: 'Stack', cell: ({ id }) => link('stack', id, id) },
  {
    name: 'State',
    width: '9rem',
    key: ({ services }) => mostUrgent(services).state,
    cell: ({ services }) => html`<${ServiceState} service=${mostUrgent(services)} />`,
  },
  { name: 'Last deployment', from: 'medium', cell: ({ deployment }) => deployment && outcome(deployment) },
  { name: 'Services', from: 'wide', width: '6rem', number: true, cell: ({ services }) => count(services.length) },
  {
    name: 'Tasks',
    width: '7rem',
    number: true,
    cell: ({ services }) => running(services.filter((each) => !isJob(each))),
  },
  {
    name: 'Routes and ports',
    from: 'medium',
    cell: ({ services }) =>
      listed(services.flatMap((service) => [...service.routes.map(routeLink), ...service.ports.map(portText)])),
  },
];

/** @param {Wire.Deployment} deployment */
const outcome = ({ state, warnings }) =>
  html`<${DeploymentState} state=${state} /> ${warnings.length > 0 && html`<span class="badge warn">${counted(warnings.length, 'warning')}</span>`}`;

/** A canary must not hide the missing task of another service. @param {Wire.ServiceSummary[]} services */
const running = (services) =>
  `${count(services.reduce((sum, each) => sum + Math.min(each.desired, each.tasks.running), 0))} of ${count(services.reduce((sum, each) => sum + each.desired, 0))}`;

export function Stacks() {
  const { data, error } = useServices();
  const deployments = useLastDeployments();
  const stacks = [...Map.groupBy(data ?? [], (service) => service.stack)]
    .map(([id, services]) => ({ id, services, deployment: deployments.get(id) }))
    .filter((stack) => stack.id)
    .sort((a, b) => byName(a.id, b.id));
  const found = useFound(stacks, (stack) => [stack.id]);
  const wholeCluster = useWholeCluster();
  const actions = html`
    ${stacks.length > 0 && html`<${Search} label="Find a stack" />`}
    <${DeployButton} />`;
  if (!data) return html`<${Pending} error=${error} />`;
  return html`
    <${Page} title="Stacks" actions=${actions}>
      ${
        found.length
          ? html`<${Table} label="Stacks" columns=${COLUMNS} rows=${found} />`
          : html`
            <${Empty} title=${stacks.length ? 'No stack matches' : 'No stacks yet'}>
              A stack consists of the services, networks, secrets and configs of one Compose file.
            <//>`
      }
      <${Commits} />
      ${!wholeCluster && html`<${OwnTeams} trigger=${data.map((service) => service.version).join()} />`}
    <//>`;
}
