import { html } from '../lib/preact.js';
import { Concerns } from '../ui/concerns.js';
import { count, counted } from '../ui/format.js';
import { useServices } from '../ui/live.js';
import { Logs } from '../ui/logs.js';
import { active } from '../ui/overview.js';
import { Facts, Gone, Page, Pending, Section, Tabs } from '../ui/page.js';
import { href } from '../ui/route.js';
import { ServiceTable } from '../ui/service-table.js';
import { uses } from '../ui/service-uses.js';
import { Usage } from '../ui/usage.js';

/** @param {{id: string, tab?: string, summary: import('../ui/overview.js').ClusterSummary}} props */
export function Stack({ id, tab, summary }) {
  const { data: services, error } = useServices({ stack: id });
  if (!services) return html`<${Pending} error=${error} />`;
  if (!services.length) return html`<${Gone} kind="stack" id=${id} />`;
  const serviceIds = services.map((service) => service.id);
  const running = services.reduce((sum, service) => sum + service.tasks.running, 0);
  const tasks = services.reduce((sum, service) => sum + active(service.tasks), 0);
  const size = `${counted(services.length, 'service')}, ${count(running)} of ${counted(tasks, 'task')} running`;
  return html`
    <${Page} title=${id} crumbs=${[['Services', href('services')]]} state=${html`<span class="badge">stack</span>`}>
      <${Concerns} concerns=${summary.concerns.filter((concern) => serviceIds.includes(concern.id))} />
      <${Tabs} base=${['stacks', id]} names=${['Overview', 'Logs']} current=${tab} />
      ${
        tab === 'logs'
          ? html`<${Logs} selector=${{ serviceIds }} tasks=${tasks} command="osmia service logs ${services[0]?.name}" />`
          : html`
            <${Section} title="Services"><${ServiceTable} services=${services} inStack /><//>
            <div class="columns">
              <${Section} title="Details">
                <${Facts} facts=${{ Size: size, ...uses(services) }} />
              <//>
              <${Usage} selector=${{ serviceIds }} running=${running} command="osmia service top" />
            </div>`
      }
    <//>`;
}
