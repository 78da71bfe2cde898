import { html } from '../lib/preact.js';
import { imageName } from './format.js';
import { link } from './links.js';
import { portText } from './overview.js';
import { Empty } from './page.js';
import { href } from './route.js';
import { ServiceProgress, ServiceState } from './service-state.js';
import { Table } from './table.js';

/** @type {import('./table.js').Column<Wire.ServiceSummary>[]} */
const COLUMNS = [
  { name: 'Service', cell: (service) => link('service', service.id, service.name) },
  {
    name: 'State',
    width: '9rem',
    key: (service) => service.state,
    cell: (service) => html`<${ServiceState} service=${service} />`,
  },
  {
    name: 'Tasks',
    width: '20%',
    key: (service) => service.desired,
    cell: (service) => html`<${ServiceProgress} service=${service} />`,
  },
  {
    name: 'Stack',
    from: 'medium',
    width: '11%',
    cell: (service) => service.stack && link('stack', service.stack, service.stack),
  },
  { name: 'Mode', from: 'wide', width: '7.5rem', cell: (service) => service.mode.replace('-', ' ') },
  { name: 'Image', from: 'medium', cell: (service) => imageName(service.image) },
  { name: 'Ports', from: 'wide', width: '11%', cell: (service) => service.ports.map(portText).join(', ') },
];

/** @param {{services: Wire.ServiceSummary[], inStack?: boolean}} props */
export function ServiceTable({ services, inStack }) {
  const stacks = !inStack && services.some((service) => service.stack);
  return html`<${Table} label="Services" rows=${services} columns=${COLUMNS.filter((column) => stacks || column.name !== 'Stack')} />`;
}

export const NoServices = () => html`
  <${Empty} title="No services yet" command="osmia service create --name web --replicas 3 --publish 8080:80 nginx">
    <a href=${href('deploy')}>Deploy a stack</a>, or create a service with this command.
  <//>`;
