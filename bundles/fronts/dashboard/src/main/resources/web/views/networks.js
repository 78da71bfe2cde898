import { CreateNetwork } from '../actions/objects.js';
import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { Objects } from '../ui/objects.js';

/** @param {Wire.Network} network */
function traits({ spec }) {
  const { ingress, internal, attachable } = spec;
  const encrypted = 'encrypted' in (spec.driverConfig?.options ?? {});
  return Object.entries({ ingress, internal, attachable, encrypted })
    .filter(([, set]) => set)
    .map(([trait]) => trait)
    .join(', ');
}

/** @type {import('../ui/objects.js').Kind<Wire.Network>} */
const NETWORKS = {
  title: 'Networks',
  name: 'network',
  purpose: 'Services on one network find each other by name.',
  create: 'osmia network create backend',
  createAction: html`<${CreateNetwork} />`,
  list: async (filters) => (await call('Control/ListNetworks', { filters })).networks,
  remove: (networkId) => call('Control/RemoveNetwork', { networkId }),
  attach: (name) => (name === 'ingress' ? '--publish-add 8080:80' : `--network-add ${name}`),
  references: (service) =>
    service.routes.length || service.ports.some((port) => port.publishMode === 'INGRESS')
      ? [...service.networkIds, 'ingress']
      : service.networkIds,
  keys: ({ id, spec }) => (spec.ingress ? [id, 'ingress'] : [id]),
  columns: [
    {
      name: 'Driver',
      from: 'wide',
      width: '7rem',
      cell: (network) => network.driverState?.name || network.spec.driverConfig?.name,
    },
    {
      name: 'Subnet',
      width: '8.5rem',
      cell: (network) => network.ipam?.configs.map((config) => config.subnet).join(', '),
    },
    { name: 'Options', from: 'medium', cell: traits },
  ],
};

/** @param {{id?: string}} props */
export const Networks = ({ id }) => html`<${Objects} kind=${NETWORKS} id=${id} />`;
