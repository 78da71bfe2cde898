import { html } from '../lib/preact.js';
import { useServices } from '../ui/live.js';
import { Empty, Page, Pending, Search, useFound } from '../ui/page.js';
import { NoServices, ServiceTable } from '../ui/service-table.js';
import { OutdatedImages } from '../ui/updates.js';

export function Services() {
  const { data: services, error } = useServices();
  const found = useFound(services ?? [], (service) => [service.name, service.stack, service.image, service.state]);
  if (!services) return html`<${Pending} error=${error} />`;
  if (!services.length) return html`<${Page} title="Services"><${NoServices} /><//>`;
  return html`
    <${Page} title="Services" actions=${html`<${Search} label="Find a service" />`}>
      ${found.length ? html`<${ServiceTable} services=${found} />` : html`<${Empty} title="No service matches" />`}
      <${OutdatedImages} services=${found} />
    <//>`;
}
