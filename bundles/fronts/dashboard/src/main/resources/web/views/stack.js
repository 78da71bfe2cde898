import { StackActions } from '../actions/stack.js';
import { html } from '../lib/preact.js';
import { count, counted } from '../ui/format.js';
import { useServices } from '../ui/live.js';
import { Logs } from '../ui/logs.js';
import { active } from '../ui/overview.js';
import { Empty, Facts, Page, Pending, Section, Tabs } from '../ui/page.js';
import { ProblemList } from '../ui/problem-list.js';
import { href } from '../ui/route.js';
import { mostUrgent, ServiceState } from '../ui/service-state.js';
import { ServiceTable } from '../ui/service-table.js';
import { uses } from '../ui/service-uses.js';
import { Commits, OutdatedImages } from '../ui/updates.js';
import { Usage } from '../ui/usage.js';
import { DeploymentCause, ProblemCause, withCause } from './cause.js';
import { Deployment, useLastDeployment } from './stack-deployments.js';
import { StackFile } from './stack-file.js';
import { StackHistory } from './stack-history.js';

/** @param {{id: string, tab?: string, summary: Wire.ClusterSummary}} props */
export function Stack({ id, tab, summary }) {
  const { data: services, error } = useServices({ stack: id });
  const deployment = useLastDeployment(id);
  if (!services) return html`<${Pending} error=${error} />`;
  // The actions stay without services, so that a removal can report a failure of its later steps.
  const exists = services.length > 0;
  const problems = summary.concerns.filter((problem) =>
    problem.kind === 'stack' ? problem.id === id : services.some((service) => service.id === problem.id),
  );
  const explained = tab ? undefined : withCause(problems);
  const failed = !tab && !explained?.failure && deployment?.failure?.taskId;
  const origin = html`
    ${deployment && (exists || deployment.failure) && html`<${Section} title="Last deployment"><${Deployment} deployment=${deployment} /><//>`}
    <${Commits} stack=${id} problems=${problems} />`;
  return html`
    <${Page} title=${id} crumbs=${[['Stacks', href('stacks')]]} state=${exists && html`<${ServiceState} service=${mostUrgent(services)} />`}
      actions=${html`<${StackActions} stack=${id} services=${services} />`}>
      <${ProblemList} problems=${problems} />
      ${
        exists
          ? html`
            <${Tabs} base=${['stacks', id]} names=${['Overview', 'File', 'Logs', 'History']} current=${tab} />
            ${explained && html`<${ProblemCause} key=${explained.id} problem=${explained} stack=${id} />`}
            ${failed && html`<${DeploymentCause} deployment=${deployment} />`}
            <${Tab} tab=${tab} stack=${id} services=${services} origin=${origin} />`
          : html`<${Empty} title="No such stack">It may have been removed.<//>${origin}`
      }
    <//>`;
}

/** @param {{tab?: string, stack: string, services: Wire.ServiceSummary[], origin: unknown}} props */
function Tab({ tab, stack, services, origin }) {
  if (tab === 'file') return html`<${StackFile} stack=${stack} />`;
  if (tab === 'history') return html`<${StackHistory} stack=${stack} services=${services} />`;
  const serviceIds = services.map((service) => service.id);
  const running = services.reduce((sum, service) => sum + service.tasks.running, 0);
  const tasks = services.reduce((sum, service) => sum + active(service.tasks), 0);
  const size = `${counted(services.length, 'service')}, ${count(running)} of ${counted(tasks, 'task')} running`;
  if (tab === 'logs')
    return html`<${Logs} selector=${{ serviceIds }} tasks=${tasks} command="osmia service logs ${services[0]?.name}" />`;
  return html`
    <${Section} title="Services"><${ServiceTable} services=${services} inStack /><//>
    ${origin}
    <${OutdatedImages} services=${services} />
    <div class="columns">
      <${Section} title="Details"><${Facts} facts=${{ Size: size, ...uses(services) }} /><//>
      <${Usage} selector=${{ serviceIds }} running=${running} command="osmia service top" />
    </div>`;
}
