import { CreateWithData } from '../actions/objects.js';
import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { Objects } from '../ui/objects.js';

/** The API returns no data of a secret. @type {import('../ui/objects.js').Kind<Wire.Secret>} */
const SECRETS = {
  title: 'Secrets',
  name: 'secret',
  purpose: 'A secret, such as a password, is only sent to the tasks that use it. This page never shows its data.',
  create: 'openssl rand -hex 16 | osmia secret create db-password -',
  createAction: html`<${CreateWithData} kind="Secret" />`,
  list: async (filters) => (await call('Control/ListSecrets', { filters })).secrets,
  remove: (secretId) => call('Control/RemoveSecret', { secretId }),
  attach: (name) => `--secret-add ${name}`,
  references: (service) => service.secretIds,
  columns: [
    { name: 'Stored by', from: 'medium', width: '9rem', cell: (secret) => secret.spec.driver?.name || 'the cluster' },
    { name: 'Template', from: 'medium', width: '7rem', cell: (secret) => secret.spec.templating?.name },
  ],
};

/** @param {{id?: string}} props */
export const Secrets = ({ id }) => html`<${Objects} kind=${SECRETS} id=${id} />`;
