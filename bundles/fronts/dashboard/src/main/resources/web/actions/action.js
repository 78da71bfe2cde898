// A button whose dialog shows the plan of a change before it offers to make the change.
import { call } from '../api.js';
import { html, useEffect, useLayoutEffect, useRef, useState } from '../lib/preact.js';
import { InCluster } from '../ui/cluster-name.js';
import { useDeployer, useOperator } from '../ui/live.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';
import { Plan } from './plan.js';

/**
 * @typedef {object} Change
 * @property {Wire.Sent<Wire.PlanChange>} [planned]
 * @property {Wire.GetPlanResponse} [plan] in place of `planned`
 * @property {() => Promise<unknown>} apply rejects with {@link Outdated} if the object is no longer the planned one
 * @property {string[]} [warnings]
 * @property {string[]} [notes]
 *
 * @typedef {object} Field
 * @property {string} label
 * @property {string} initial
 * @property {Record<string, unknown>} attributes of the input element
 * @property {boolean} [planOnSubmit] for values that must not leave the browser half typed
 *
 * @typedef {object} Props
 * @property {string} label of the button, and of the confirmation
 * @property {string} subject the name of the object
 * @property {string} [explanation]
 * @property {Field} [field]
 * @property {unknown} [children] in place of a field: a form as the first step, whose state the caller keeps
 * @property {(value: string) => Promise<Change>} prepare
 * @property {boolean} [danger]
 *
 * @typedef {object} ButtonProps
 * @property {string} label
 * @property {boolean} [offered] false hides the button, but leaves an open dialog
 * @property {boolean} [primary]
 * @property {boolean} [danger]
 * @property {boolean} [forOperators] hides the button from deployers
 */

const TYPING_MILLIS = 250;

export class Outdated extends Error {}

/** @param {Props & ButtonProps} props */
export const Action = (props) => html`<${DialogButton} ...${props} Content=${PlanDialog} />`;

/** A viewer gets nothing. @param {ButtonProps & {Content: unknown}} props */
export function DialogButton({ Content, ...props }) {
  const [open, setOpen] = useState(false);
  const { label, offered = true, primary, danger } = props;
  const [deployer, operator] = [useDeployer(), useOperator()];
  if (!(props.forOperators ? operator : deployer)) return null;
  return html`
    ${offered && html`<button class=${primary ? 'primary' : danger ? 'removes' : ''} aria-haspopup="dialog" onClick=${() => setOpen(true)}>${label}</button>`}
    ${open && html`<${Content} ...${props} onClose=${() => setOpen(false)} />`}`;
}

/** @param {Props & {onClose: () => void}} props */
export function PlanDialog({ label, subject, explanation, field, prepare, danger, children, onClose }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const [value, setValue] = useState(field?.initial ?? '');
  // The value to plan for; each new object makes a new plan.
  const [asked, setAsked] = useState(children || field?.planOnSubmit ? null : { value });
  const [failure, setFailure] = useState('');
  const [applying, setApplying] = useState(false);
  const { change, plan, error } = usePlan(asked, prepare, field && !field.planOnSubmit ? TYPING_MILLIS : 0);
  useLayoutEffect(() => {
    dialog.current?.showModal();
    if (field) dialog.current?.querySelector('input')?.select();
  }, []);

  function typed(/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget: { value, validity } }) {
    setValue(value);
    setFailure('');
    setAsked(validity.valid && !field?.planOnSubmit ? { value } : null);
  }

  function back() {
    setFailure('');
    setAsked(null);
  }

  async function submit(/** @type {Event} */ event) {
    event.preventDefault();
    if (!change) return setAsked({ value });
    setApplying(true);
    try {
      await change.apply();
      dialog.current?.close();
      // The change may remove the button, to which the browser has returned the focus.
      document.querySelector('main')?.focus({ preventScroll: true });
    } catch (problem) {
      setFailure(
        problem instanceof Outdated
          ? `${subject} has changed meanwhile. This is the new plan.`
          : /** @type {Error} */ (problem).message,
      );
      setAsked({ value });
      setApplying(false);
    }
  }

  const planning = Boolean(asked && !plan && !error);
  const input = html`<input required value=${value} onInput=${typed} ...${field?.attributes} />`;
  const short = plan?.outcome === 'WOULD_NOT_CONVERGE';
  return html`
    <dialog ref=${dialog} aria-labelledby="action-title" onClose=${onClose}>
      <form onSubmit=${submit}>
        <div>
          <h2 id="action-title">${label}: <${Text} value=${subject} limit=${120} /><${InCluster} /></h2>
          ${explanation && html`<p class="muted">${explanation}</p>`}
        </div>
        ${field && html`<label class="field">${field.label}${input}</label>`}
        ${!asked && children}
        <div class=${children && !asked ? 'unseen' : 'plan stack'} aria-live="polite" aria-busy=${planning}>
          ${[failure, error?.message].map((text) => text && html`<${Notice} tone="bad"><${Text} value=${text} limit=${1000} /><//>`)}
          ${change?.warnings?.map((text) => text && html`<${Notice} tone="warn"><${Text} value=${text} limit=${1000} /><//>`)}
          ${change?.notes?.map((text) => html`<p><${Text} value=${text} limit=${1000} /></p>`)}
          ${planning && html`<p class="muted">Computing the plan…</p>`}
          ${plan && html`<${Plan} plan=${plan} />`}
        </div>
        <footer>
          ${children && asked && html`<button type="button" class="back" disabled=${applying} onClick=${back}>Back</button>`}
          <button type="button" onClick=${() => dialog.current?.close()}>Cancel</button>
          <button class=${short || danger ? 'danger' : 'primary'} disabled=${planning || applying || plan?.outcome === 'NO_CHANGE'}>
            ${short ? `${label} anyway` : plan || planning ? label : 'Show the plan'}
          </button>
        </footer>
      </form>
    </dialog>`;
}

/**
 * @param {{value: string} | null} asked @param {Props['prepare']} prepare @param {number} delay
 * @returns {{change?: Change, plan?: Wire.GetPlanResponse, error?: Error}} empty until the plan for `asked` has arrived
 */
function usePlan(asked, prepare, delay) {
  const [answer, setAnswer] = useState({ asked: /** @type {unknown} */ (undefined), result: {} });
  useEffect(() => {
    if (!asked) return undefined;
    let wanted = true;
    const timer = setTimeout(async () => {
      const result = await prepare(asked.value)
        .then(async (change) => ({
          change,
          plan: change.plan ?? (await call('Plans/GetPlan', { changes: [change.planned] })),
        }))
        .catch((error) => ({ error }));
      if (wanted) setAnswer({ asked, result });
    }, delay);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [asked]);
  return answer.asked === asked ? answer.result : {};
}
