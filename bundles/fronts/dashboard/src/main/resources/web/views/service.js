import { ServiceActions } from '../actions/service.js';
import { html } from '../lib/preact.js';
import { EventTable } from '../ui/event-table.js';
import { bytes, commandLine, cores, number } from '../ui/format.js';
import { useCall, useServices } from '../ui/live.js';
import { Logs } from '../ui/logs.js';
import { active } from '../ui/overview.js';
import { Facts, Gone, Page, Pending, Section, Tabs } from '../ui/page.js';
import { ProblemList } from '../ui/problem-list.js';
import { href, useRedirect } from '../ui/route.js';
import { ReadyTasks, Roles, ServiceProgress, ServiceState } from '../ui/service-state.js';
import { uses } from '../ui/service-uses.js';
import { TaskTable } from '../ui/task-table.js';
import { labelTags, Text, Time, tags } from '../ui/text.js';
import { Traffic } from '../ui/traffic.js';
import { Usage } from '../ui/usage.js';
import { ProblemCause, withCause } from './cause.js';
import { History } from './service-history.js';
import { Runs } from './service-runs.js';
import { Spec } from './service-spec.js';
import { Update, updateSettings } from './service-update.js';

// A longer table stands below the details and charts, which it would push out of sight.
const FEW_TASKS = 12;
const AUTOSCALING_MILLIS = 5000;

/** @param {{id: string, tab?: string, summary: Wire.ClusterSummary}} props */
export function Service({ id, tab, summary }) {
  const { data, error } = useServices({ serviceId: id });
  const service = data?.[0];
  const stored = useCall('Control/GetService', { serviceId: id }, service?.version).data?.service;
  if (!data) return html`<${Pending} error=${error} />`;
  if (!service) return html`<${ByName} name=${id} />`;
  const problems = summary.concerns.filter((problem) => problem.id === id);
  const explained = !tab && withCause(problems);
  const crumbs = [
    ['Services', href('services')],
    ...(service.stack ? [[service.stack, href('stacks', service.stack)]] : []),
  ];
  return html`
    <${Page} title=${service.name} crumbs=${crumbs} state=${html`<${ServiceState} service=${service} />`}
      actions=${stored && html`<${ServiceActions} service=${service} stored=${stored} />`}>
      <${ProblemList} problems=${problems} />
      <${Tabs} base=${['services', id]} names=${['Overview', 'Spec', 'Logs', 'History', 'Events']} current=${tab} />
      ${explained && html`<${ProblemCause} problem=${explained} stack=${service.stack} />`}
      <${Tab} tab=${tab} service=${service} stored=${stored} />
    <//>`;
}

/**
 * @param {{tab?: string, service: Wire.ServiceSummary, stored?: Wire.Service}} props stored: the Service of the control API;
 *   absent without a leader
 */
function Tab({ tab, service, stored }) {
  const selector = { serviceIds: [service.id] };
  if (tab === 'logs')
    return html`<${Logs} selector=${selector} tasks=${active(service.tasks)} command="osmia service logs ${service.name}" />`;
  if (tab === 'spec') return stored ? html`<${Spec} spec=${stored.spec} />` : html`<${Pending} />`;
  if (tab === 'history') return html`<${History} service=${service} />`;
  if (tab === 'events') return html`<${EventTable} id=${service.id} />`;
  const fewTasks = active(service.tasks) <= FEW_TASKS;
  const tasks = html`
    <${TaskTable} owner=${{ serviceId: service.id }} title=${service.mode === 'replicated' ? 'Replicas' : 'Tasks'}
      command=${service.mode === 'replicated' && !service.desired && `osmia service scale ${service.name}=1`} />`;
  return html`
    ${stored && html`<${Update} service=${service} spec=${stored.spec} />`}
    ${fewTasks && tasks}
    <div class="columns">
      <${Section} title="Details"><${Details} service=${service} stored=${stored} /><//>
      ${
        stored?.spec.annotations.labels['osmia.schedule']
          ? html`<${Runs} service=${service} />`
          : html`<${Usage} selector=${selector} running=${service.tasks.running} command="osmia service top ${service.name}" />`
      }
    </div>
    ${!fewTasks && tasks}`;
}

/** @param {{service: Wire.ServiceSummary, stored?: Wire.Service}} props */
function Details({ service, stored }) {
  const task = stored?.spec.task;
  const command = commandLine(task?.container);
  return html`
    <${Facts} facts=${{
      Tasks: html`<${ServiceProgress} service=${service} />`,
      Ready: task?.container?.labels['osmia.ready'] && html`<${ReadyTasks} service=${service} />`,
      Roles: Object.keys(service.roles).length > 0 && html`<${Roles} service=${service} />`,
      Nodes:
        active(service.tasks) > 0 &&
        html`<a href="${href('cluster')}?service=${service.id}">Show on the cluster page</a>`,
      Mode: service.mode.replace('-', ' '),
      Autoscaling: stored?.spec.annotations.labels['osmia.autoscale'] && html`<${Autoscaling} service=${service} />`,
      'Last run': stored?.jobStatus?.lastExecution && html`<${Time} value=${stored.jobStatus.lastExecution} />`,
      Image: service.image,
      Command: command && html`<code><${Text} value=${command} /></code>`,
      ...uses([service]),
      'Traffic, last 5 min': service.routes.length > 0 && html`<${Traffic} service=${service} />`,
      Reserved: amounts(task?.resources?.reservations),
      Limits: amounts(task?.resources?.limits),
      Constraints: tags(task?.placement?.constraints),
      Updates: stored?.spec.update && updateSettings(stored.spec.update),
      Labels: labelTags(stored?.spec.annotations.labels),
      Changed: stored && html`<${Time} value=${stored.meta.updatedAt} />`,
      Id: html`<code>${service.id}</code>`,
    }} />`;
}

/** @param {{service: Wire.ServiceSummary}} props */
function Autoscaling({ service }) {
  const { data } = useCall(
    'Autoscaling/GetAutoscaling',
    { serviceId: service.id },
    service.version,
    AUTOSCALING_MILLIS,
  );
  return html`<${Text} value=${data?.state} />`;
}

/** @param {{nanoCpus?: string, memoryBytes?: string}} resources */
function amounts({ nanoCpus, memoryBytes } = {}) {
  const text = [number(nanoCpus) && cores(nanoCpus), number(memoryBytes) && bytes(memoryBytes)]
    .filter(Boolean)
    .join(', ');
  return text && `${text} for each task`;
}

/** @param {{name: string}} props */
function ByName({ name }) {
  const { data, error } = useCall('Control/ListServices', { filters: { names: [name] } });
  const id = data?.services[0]?.id;
  useRedirect(id);
  return data && !id ? html`<${Gone} kind="service" id=${name} />` : html`<${Pending} error=${error} />`;
}
