// A button whose dialog shows the plan of a change before it offers to make the change.
import { call } from '../api.js';
import { html, useEffect, useLayoutEffect, useState } from '../lib/preact.js';
import { InCluster } from '../ui/cluster-name.js';
import { useConnection, useDeployer, useOperator } from '../ui/live.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';
import { Failure, failureText, useDialog } from './dialog.js';
import { useDraft } from './drafts.js';
import { Plan } from './plan.js';

/**
 * @typedef {object} Change
 * @property {Wire.Sent<Wire.PlanChange>} [planned]
 * @property {Wire.GetPlanResponse} [plan] in place of `planned`
 * @property {() => Promise<unknown>} apply rejects with {@link Outdated} if the object is no longer the planned one
 * @property {string[]} [warnings]
 * @property {string[]} [notes]
 * @property {unknown} [details] shown above the plan
 * @property {boolean} [risky] a warning is a reason not to make the change, although the plan finds none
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
 * @property {() => void} [onDiscard] that state is no longer needed: the user has cancelled, or the change is made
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
export function PlanDialog({ label, subject, explanation, field, prepare, danger, children, onDiscard, onClose }) {
  const { attributes, ref, busy: applying, run, close } = useDialog(onClose);
  const offline = useConnection().state === 'lost';
  const [initial] = useState(field?.initial ?? '');
  const draft = useDraft(`${label} ${subject}`, { value: initial }, (input) => input.value !== initial);
  const { value } = draft.values;
  // The value to plan for; each new object makes a new plan.
  const [asked, setAsked] = useState(children || field?.planOnSubmit || draft.edited ? null : { value });
  const [failure, setFailure] = useState('');
  const { change, plan, error } = usePlan(asked, prepare, field && !field.planOnSubmit ? TYPING_MILLIS : 0);
  useLayoutEffect(() => {
    if (field) ref.current?.querySelector('input')?.select();
  }, []);

  function typed(/** @type {{currentTarget: HTMLInputElement}} */ { currentTarget: { value, validity } }) {
    draft.change({ value });
    setFailure('');
    setAsked(validity.valid && !field?.planOnSubmit ? { value } : null);
  }

  function finish() {
    draft.discard();
    onDiscard?.();
    close();
  }

  function back() {
    setFailure('');
    setAsked(null);
  }

  function submit(/** @type {Event} */ event) {
    event.preventDefault();
    setFailure('');
    if (change) run(() => apply(change));
    else setAsked({ value });
  }

  async function apply(/** @type {Change} */ change) {
    try {
      await change.apply();
      finish();
      // The change may remove the button, to which the browser has returned the focus.
      document.querySelector('main')?.focus({ preventScroll: true });
      return true;
    } catch (problem) {
      setFailure(
        problem instanceof Outdated
          ? `${subject} was changed after the plan was made, so nothing was applied. Check the new plan.`
          : failureText(problem),
      );
      setAsked({ value });
      return false;
    }
  }

  const planning = Boolean(asked && !plan && !error);
  const input = html`<input required value=${value} onInput=${typed} ...${field?.attributes} />`;
  const risky = plan?.outcome === 'WOULD_NOT_CONVERGE' || change?.risky;
  return html`
    <dialog ...${attributes} aria-labelledby="action-title">
      <form onSubmit=${submit}>
        <div>
          <h2 id="action-title">${label}: <${Text} value=${subject} limit=${120} /><${InCluster} /></h2>
          ${explanation && html`<p class="muted">${explanation}</p>`}
        </div>
        ${field && html`<label class="field">${field.label}${input}</label>`}
        ${!asked && children}
        <div class=${children && !asked ? 'unseen' : 'plan stack'} aria-live="polite" aria-busy=${planning}>
          <${Failure} text=${failure} />
          <${Failure} text=${error?.message !== failure && error?.message} />
          ${applying && offline && html`<${Failure} text="The connection to the manager was lost. The result appears here when it is back." />`}
          ${change?.warnings?.map((text) => text && html`<${Notice} tone="warn"><${Text} value=${text} limit=${1000} /><//>`)}
          ${change?.notes?.map((text) => html`<p><${Text} value=${text} limit=${1000} /></p>`)}
          ${change?.details}
          ${planning && html`<p class="muted">Computing the plan…</p>`}
          ${plan && !(applying && offline) && html`<${Plan} plan=${plan} risky=${risky} />`}
        </div>
        <footer>
          ${children && asked && html`<button type="button" class="back" disabled=${applying} onClick=${back}>Back</button>`}
          <button type="button" onClick=${finish}>Cancel</button>
          <button class=${risky || danger ? 'danger' : 'primary'} disabled=${planning || applying || plan?.outcome === 'NO_CHANGE'}>
            ${risky ? `${label} anyway` : plan || planning ? label : 'Show the plan'}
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
      const result = await Promise.resolve(asked.value)
        .then(prepare)
        .then(async (change) => ({
          change,
          plan: change.plan ?? (await call('Plans/GetPlan', { changes: [change.planned], showValues: true })),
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
