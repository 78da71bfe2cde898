import { CreateWithData } from '../actions/objects.js';
import { call, toBytes } from '../api.js';
import { html } from '../lib/preact.js';
import { bytes } from '../ui/format.js';
import { Objects } from '../ui/objects.js';
import { Section } from '../ui/page.js';
import { visible } from '../ui/text.js';

const SHOWN_CHARACTERS = 20_000;

/** @param {string} data in base64 */
const text = (data) => new TextDecoder().decode(toBytes(data)).replaceAll('\r\n', '\n');

/** @type {import('../ui/objects.js').Kind<Wire.Config & Partial<Pick<Wire.ConfigSummary, 'size'>>>} */
const CONFIGS = {
  title: 'Configs',
  name: 'config',
  purpose: 'A config is a file that the cluster gives to the tasks of a service.',
  create: 'osmia config create web.conf ./web.conf',
  createAction: html`<${CreateWithData} kind="Config" />`,
  // The list of all configs leaves out their data.
  list: async (filters) =>
    filters
      ? (await call('Control/ListConfigs', { filters })).configs
      : (await call('Overviews/ListConfigSummaries', {})).configs.map(({ config, size }) => ({ ...config, size })),
  remove: (configId) => call('Control/RemoveConfig', { configId }),
  attach: (name) => `--config-add ${name}`,
  references: (service) => service.configIds,
  columns: [
    {
      name: 'Size',
      width: '6rem',
      number: true,
      key: (config) => config.size ?? 0,
      cell: (config) => bytes(config.size ?? atob(config.spec.data).length),
    },
    { name: 'Template', from: 'medium', width: '7rem', cell: (config) => config.spec.templating?.name },
  ],
  Details: ({ object }) => html`
    <${Section} title="Content">
      <pre class="content card" tabindex="0">${visible(text(object.spec.data), SHOWN_CHARACTERS)}</pre>
    <//>`,
};

/** @param {{id?: string}} props */
export const Configs = ({ id }) => html`<${Objects} key=${id} kind=${CONFIGS} id=${id} />`;
