// Creates and removes secrets, configs and networks.
import { call } from '../api.js';
import { html } from '../lib/preact.js';
import { useOperator } from '../ui/live.js';
import { go } from '../ui/route.js';
import { Action } from './action.js';
import { encoded, Field, FormAction } from './form.js';

const NETWORK_OPTIONS = {
  attachable: 'Attachable by docker run',
  internal: 'Internal: no route to the outside',
  encrypted: 'Encrypted between nodes',
};

/** @param {FormData} form @param {string} name */
const text = (form, name) => String(form.get(name)).trim();

/** @param {FormData} form */
function annotations(form) {
  const stack = text(form, 'stack');
  return { name: text(form, 'name'), labels: stack ? { 'com.docker.stack.namespace': stack } : {} };
}

function Names() {
  const operator = useOperator();
  return html`
    <${Field} label="Name" name="name" required hint=${operator ? '' : 'Start the name with the name of the stack, such as shop_db.'} />
    <${Field} label="Stack" name="stack" required=${!operator}
      hint="${operator ? 'Optional.' : 'A stack of your team.'} Removing that stack also removes this object." />`;
}

/** @param {{kind: 'Secret' | 'Config'}} props */
export function CreateWithData({ kind }) {
  async function submit(/** @type {FormData} */ form) {
    const file = /** @type {File} */ (form.get('file'));
    const typed = String(form.get('content'));
    if (Boolean(file.name) === Boolean(typed)) throw new Error('Enter either the content or a file, but not both.');
    const data = await encoded(typed ? new Blob([typed]) : file);
    await call(`Control/Create${kind}`, { spec: { annotations: annotations(form), data } });
  }
  return html`
    <${FormAction} label="Create ${kind.toLowerCase()}" submit=${submit} primary>
      <${Names} />
      <${Field} label="Content" name="content" rows=${5} />
      <${Field} label="Or a file" name="file" type="file" />
    <//>`;
}

export function CreateNetwork() {
  function submit(/** @type {FormData} */ form) {
    const subnet = text(form, 'subnet');
    return call('Control/CreateNetwork', {
      spec: {
        annotations: annotations(form),
        driverConfig: { name: 'overlay', options: form.has('encrypted') ? { encrypted: '' } : {} },
        ipam: subnet ? { driver: { name: 'default' }, configs: [{ subnet }] } : undefined,
        attachable: form.has('attachable'),
        internal: form.has('internal'),
      },
    });
  }
  return html`
    <${FormAction} label="Create network" submit=${submit} primary>
      <${Names} />
      <${Field} label="Subnet" name="subnet" hint="Optional, such as 10.20.0.0/24." />
      ${Object.entries(NETWORK_OPTIONS).map(([name, label]) => html`<label><input type="checkbox" name=${name} />${label}</label>`)}
    <//>`;
}

/** @param {{kind: import('../ui/objects.js').Kind, object: import('../ui/objects.js').Stored}} props */
export function RemoveObject({ kind, object }) {
  const { name } = object.spec.annotations;
  async function prepare() {
    const warning = await rollbackWarning(kind.name, object.id);
    const changes = [{ action: 'REMOVE', kind: kind.name, name, fields: [] }];
    return {
      plan: { outcome: 'UNSPECIFIED', changes, services: [], findings: [] },
      warnings: [warning],
      risky: Boolean(warning),
      apply: () => kind.remove?.(object.id).then(() => go(`${kind.name}s`)),
    };
  }
  return html`
    <${Action} label="Remove" subject=${name} prepare=${prepare} offered=${!('ingress' in object.spec && object.spec.ingress)} danger
      explanation="This cannot be undone. A ${kind.name} cannot be removed while a service uses it." />`;
}

/** The manager only protects what the current revision of a service uses. @param {string} kind @param {string} id */
async function rollbackWarning(kind, id) {
  const uses = (/** @type {Wire.ServiceSpec | undefined} */ spec) => JSON.stringify(spec ?? {}).includes(`"${id}"`);
  try {
    const { services } = await call('Control/ListServices', {});
    const names = services
      .filter(({ spec, previousSpec }) => uses(previousSpec) && !uses(spec))
      .map(({ spec }) => spec.annotations.name);
    if (!names.length) return '';
    return `The previous revision of ${names.join(', ')} uses this ${kind}. Without it, a rollback fails, even if you create a new ${kind} with the same name.`;
  } catch (error) {
    return `Could not check whether a rollback needs this ${kind}: ${/** @type {Error} */ (error).message}`;
  }
}
