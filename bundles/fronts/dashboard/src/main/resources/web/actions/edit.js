// Edits the environment variables, the resources and the ports of a service.
import { html, useState } from '../lib/preact.js';
import { undoWarning } from '../ui/updates.js';
import { DialogButton, PlanDialog } from './action.js';
import { Ports, Resources, Variables } from './edit-fields.js';
import { updateService } from './update.js';

/** @typedef {{service: Wire.ServiceSummary, spec: Wire.ServiceSpec}} Props */

/** @type {{name: string, Fields: unknown, get: (spec: Wire.ServiceSpec) => unknown, set: (spec: Wire.ServiceSpec, value: any) => unknown}[]} */
const PARTS = [
  {
    name: 'Environment variables',
    Fields: Variables,
    get: (spec) => spec.task.container?.env,
    set: setVariables,
  },
  {
    name: 'Resources of each task',
    Fields: Resources,
    get: (spec) => spec.task.resources,
    set: (spec, resources) => Object.assign(spec.task, { resources }),
  },
  {
    name: 'Ports',
    Fields: Ports,
    get: (spec) => spec.endpoint?.ports ?? [],
    set: (spec, ports) => Object.assign(spec, { endpoint: { ...spec.endpoint, ports } }),
  },
];

/** @param {Wire.ServiceSpec} spec @param {string[]} entries */
function setVariables({ task: { container } }, entries) {
  if (!container) throw new Error('The task is no container.');
  const wrong = entries.findIndex((entry) => entry && !container.env.includes(entry) && !/^[^\s=]+=/.test(entry));
  if (wrong >= 0) throw new Error(`Write variable ${wrong + 1} as NAME=value.`);
  container.env = entries.filter(Boolean);
}

/** @param {Props} props */
export const EditAction = (props) =>
  html`<${DialogButton} label="Edit" offered=${Boolean(props.spec.task.container)} Content=${EditDialog} ...${props} />`;

/** @param {unknown} one @param {unknown} other */
const same = (one, other) => JSON.stringify(one) === JSON.stringify(other);

/** @param {Props & {onClose: () => void}} props */
function EditDialog({ service, spec, onClose }) {
  const [initial] = useState(PARTS.map((part) => part.get(spec)));
  const [values, setValues] = useState(initial);
  // The form may have been open for long, so it writes only the edited parts, and overwrites nobody's change.
  function edit(/** @type {Wire.ServiceSpec} */ current) {
    for (const [index, part] of PARTS.entries()) {
      if (same(values[index], initial[index])) continue;
      if (!same(part.get(current), initial[index]))
        throw new Error(`The ${part.name.toLowerCase()} have changed meanwhile. Cancel, and edit them again.`);
      part.set(current, values[index]);
    }
  }
  const prepare = async () => ({
    warnings: [await undoWarning(service.stack)],
    ...(await updateService(service.id, edit)),
  });
  return html`
    <${PlanDialog} label="Update" subject=${service.name} prepare=${prepare} onClose=${onClose}>
      ${PARTS.map(
        ({ name, Fields }, index) => html`
          <fieldset>
            <legend>${name}</legend>
            <${Fields} value=${values[index]} onChange=${(/** @type {unknown} */ value) => setValues(values.with(index, value))} />
          </fieldset>`,
      )}
    <//>`;
}
