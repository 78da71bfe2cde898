import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { link, listed } from './links.js';
import { useAnswer } from './live.js';
import { portText } from './overview.js';
import { href } from './route.js';
import { Text, tags } from './text.js';

const NONE = html`<span class="muted">none</span>`;

/**
 * The ports and objects of services, as entries for Facts.
 * @param {Wire.ServiceSummary[]} services
 */
export function uses(services) {
  const all = (/** @type {'networkIds' | 'secretIds' | 'configIds' | 'volumes' | 'routes'} */ field) => [
    ...new Set(services.flatMap((service) => service[field])),
  ];
  return {
    Ports: tags(services.flatMap((service) => service.ports.map(portText))) ?? NONE,
    Routes: listed(all('routes').map(routeLink)),
    Networks: listed(all('networkIds').map((id) => html`<${Named} key=${id} kind="network" id=${id} />`)) ?? NONE,
    Secrets: listed(all('secretIds').map((id) => html`<${Named} key=${id} kind="secret" id=${id} />`)),
    Configs: listed(all('configIds').map((id) => html`<${Named} key=${id} kind="config" id=${id} />`)),
    Volumes: listed(
      all('volumes').map(
        (source) => html`
          <a href="${href('volumes')}?${new URLSearchParams({ find: source.replace(/^group:/, '') })}"><${Text} value=${source} /></a>`,
      ),
    ),
  };
}

/** @param {string} route */
export function routeLink(route) {
  return route.startsWith('*') ? route : html`<a href="https://${route}" target="_blank" rel="noreferrer">${route}</a>`;
}

const READERS = {
  network: async (/** @type {string} */ networkId) =>
    (await call('Control/GetNetwork', { networkId })).network.spec.annotations,
  secret: async (/** @type {string} */ secretId) =>
    (await call('Control/GetSecret', { secretId })).secret.spec.annotations,
  config: async (/** @type {string} */ configId) =>
    (await call('Control/GetConfig', { configId })).config.spec.annotations,
};

/** @param {{kind: keyof typeof READERS, id: string}} props */
function Named({ kind, id }) {
  const { data, error } = useAnswer(() => READERS[kind](id), [kind, id]);
  return (data || error) && link(kind, id, data?.name);
}
