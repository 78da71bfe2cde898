// Edits the environment variables, the resources and the ports of a service.
import { html } from '../lib/preact.js';
import { number } from '../ui/format.js';
import { DialogButton, PlanDialog } from './action.js';
import { useDraft } from './drafts.js';
import { Amount, ASSIGNMENT, Ports, Variables } from './edit-fields.js';
import { applyEdits, conflict } from './edits.js';
import { updateInStack } from './update.js';

/** @typedef {{service: Wire.ServiceSummary, spec: Wire.ServiceSpec}} Props */

/** @typedef {import('./edits.js').Part<Wire.ServiceSpec>} Part */

/** @type {Part} */
const VARIABLES = {
  name: 'the environment variables',
  get: (spec) => spec.task.container?.env,
  set: setVariables,
  merge: mergeVariables,
};

/** @type {Part} */
const PORTS = {
  name: 'the ports',
  get: (spec) => spec.endpoint?.ports ?? [],
  set: (spec, ports) => Object.assign(spec, { endpoint: { ...spec.endpoint, ports } }),
};

const AMOUNTS = [
  amount('CPU limit', 'cores', 1e9, 'limits', 'nanoCpus'),
  amount('Memory limit', 'MiB', 2 ** 20, 'limits', 'memoryBytes'),
  amount('CPU reservation', 'cores', 1e9, 'reservations', 'nanoCpus'),
  amount('Memory reservation', 'MiB', 2 ** 20, 'reservations', 'memoryBytes'),
];

const PARTS = [VARIABLES, ...AMOUNTS, PORTS];

/** @param {Wire.ServiceSpec} spec @param {string[]} entries */
function setVariables({ task: { container } }, entries) {
  if (!container) throw new Error('This service does not run containers, so it has no environment variables.');
  const wrong = entries.findIndex((entry) => entry && !container.env.includes(entry) && !ASSIGNMENT.test(entry));
  if (wrong >= 0) throw new Error(`Write variable ${wrong + 1} as NAME=value.`);
  const added = entries.filter((entry) => entry && !container.env.includes(entry));
  const twice = added.find((entry) => entries.filter((other) => nameOf(other) === nameOf(entry)).length > 1);
  if (twice) throw new Error(`The variable ${nameOf(twice)} is in the list twice. Remove one of them.`);
  container.env = entries.filter(Boolean);
}

/** @param {string} variable */
const nameOf = (variable) => variable.split('=')[0];

/** My variables, with the changes that someone else has made to others. @param {string[]} initial @param {string[]} mine @param {string[]} theirs */
function mergeVariables(initial, mine, theirs) {
  const names = new Set([...mine, ...theirs].filter(Boolean).map(nameOf));
  return [...names].flatMap((name) => {
    const [before, own, other] = [initial, mine, theirs].map((list) => list.filter((entry) => nameOf(entry) === name));
    if (`${own}` === `${before}`) return other;
    if (`${other}` !== `${before}` && `${other}` !== `${own}`) throw conflict(`the variable ${name}`);
    return own;
  });
}

/**
 * A limit or a reservation, as the text of its field.
 * @param {string} title @param {string} unitName @param {number} unit
 * @param {'limits' | 'reservations'} kind @param {'nanoCpus' | 'memoryBytes'} field
 * @returns {Part & {label: string}}
 */
function amount(title, unitName, unit, kind, field) {
  const stored = (/** @type {Wire.ServiceSpec} */ spec) => number(spec.task.resources?.[kind]?.[field]);
  return {
    label: `${title}, in ${unitName}`,
    name: `the ${title.replace('Memory', 'memory')}`,
    get: (spec) => `${Number((stored(spec) / unit).toFixed(3)) || ''}`,
    set(spec, text) {
      const wanted = Math.round(Number(text) * unit);
      // A zero in place of an absent value would be another spec, and so replace all tasks.
      if (wanted === stored(spec)) return;
      const { resources } = spec.task;
      Object.assign(spec.task, { resources: { ...resources, [kind]: { ...resources?.[kind], [field]: `${wanted}` } } });
    },
  };
}

/** @param {Props} props */
export const EditAction = (props) =>
  html`<${DialogButton} label="Edit" offered=${Boolean(props.spec.task.container)} Content=${EditDialog} ...${props} />`;

/** @param {Props & {onClose: () => void}} props */
function EditDialog({ service, spec, onClose }) {
  const valuesOf = (/** @type {Wire.ServiceSpec} */ source) => PARTS.map((part) => part.get(source));
  const draft = useDraft(
    `edit ${service.id}`,
    { shown: spec, values: valuesOf(spec) },
    (form) => JSON.stringify(form.values) !== JSON.stringify(valuesOf(form.shown)),
  );
  const { shown, values } = draft.values;
  function bound(/** @type {Part} */ part) {
    const index = PARTS.indexOf(part);
    return {
      value: values[index],
      onChange: (/** @type {unknown} */ value) => draft.change({ values: values.with(index, value) }),
    };
  }
  const prepare = () => updateInStack(service, (current) => applyEdits(PARTS, shown, values, current));
  return html`
    <${PlanDialog} label="Update" subject=${service.name} prepare=${prepare} onDiscard=${draft.discard} onClose=${onClose}>
      <fieldset><legend>Environment variables</legend><${Variables} ...${bound(VARIABLES)} /></fieldset>
      <fieldset>
        <legend>Resources of each task</legend>
        <div class="fields pairs">${AMOUNTS.map((part) => html`<${Amount} label=${part.label} ...${bound(part)} />`)}</div>
      </fieldset>
      <fieldset><legend>Ports</legend><${Ports} ...${bound(PORTS)} /></fieldset>
    <//>`;
}
