import { call } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { count } from './format.js';
import { Icon } from './icon.js';
import { link } from './links.js';
import { useDeployer } from './live.js';
import { href } from './route.js';
import { Command, Text, Time } from './text.js';

/**
 * What needs attention, with the reason and the next step. A problem that follows from another one stands inside it.
 * @param {{problems: Wire.Concern[], total?: number, folded?: number}} props
 */
export function ProblemList({ problems: given, total = 0, folded = 4 }) {
  const [all, setAll] = useState(false);
  const open = new Set(given.filter((problem) => !problem.ended).map((problem) => problem.key));
  const byCause = Map.groupBy(given, ({ causedBy }) => (open.has(causedBy) ? causedBy : ''));
  const problems = byCause.get('') ?? [];
  if (!problems.length) return null;
  return html`
    <ul class="problems card" aria-label=${problems[0]?.ended ? 'Resolved' : 'Needs attention'}>
      ${(all ? problems : problems.slice(0, folded)).map(
        (problem) => html`<${Item} key=${problem.key + (problem.ended ?? '')} problem=${problem}
        effects=${byCause.get(problem.key)} />`,
      )}
      ${
        problems.length > folded &&
        html`
          <li class="row muted">
            <button aria-expanded=${all} onClick=${() => setAll(!all)}>
              ${all ? 'Show fewer' : `Show ${problems.length - folded} more`}
            </button>
            ${total > problems.length && `${count(total)} in total; these are the most severe.`}
          </li>`
      }
    </ul>`;
}

/** @param {Wire.Concern} problem */
const subject = ({ kind, id, name }) =>
  id && ['node', 'service', 'stack'].includes(kind) ? link(kind, id, name) : html`<${Text} value=${name || kind} />`;

/** A crash loop soon replaces its task, so the link leads to the service. @param {Wire.Concern} problem */
function causeLink({ kind, id, taskId }) {
  const page = ['service', 'stack'].includes(kind) ? href(`${kind}s`, id) : href('tasks', taskId);
  return (taskId || kind === 'stack') && page !== location.hash && html`<a href=${page}>Show the cause</a>${' '}`;
}

/** @param {{problem: Wire.Concern, children?: unknown}} props */
const NextStep = ({ problem, children }) => html`
  <p class="muted">
    <${Text} value=${problem.nextStep} />${' '}${children}${problem.command && html`<${Command} value=${problem.command} />`}
  </p>`;

/** @param {{problem: Wire.Concern, effects?: Wire.Concern[]}} props */
function Item({ problem, effects }) {
  const tone = problem.acknowledgement || problem.ended ? 'idle' : problem.severity === 'CRITICAL' ? 'bad' : 'warn';
  return html`
    <li class="problem ${tone}">
      <${Icon} name=${tone} /><span class="unseen">${problem.severity.toLowerCase()}</span>
      <div class="texts">
        <div><strong>${subject(problem)}</strong>: <${Text} value=${problem.reason} limit=${1000} /></div>
        ${!problem.ended && html`<${NextStep} problem=${problem}>${causeLink(problem)}<//>`}
        ${effects?.map(
          (effect) => html`
            <div class="follows">
              ${effect.id !== problem.id && html`<strong>${subject(effect)}</strong>: `}<${Text} value=${effect.reason} limit=${1000} />
              <${NextStep} problem=${effect} />
            </div>`,
        )}
      </div>
      <footer class="muted">
        <span>${problem.code}${problem.since && html`, started <${Time} value=${problem.since} />`}</span>
        <p>${problem.ended ? html`resolved <${Time} value=${problem.ended} />` : html`<${Acknowledgement} problem=${problem} />`}</p>
      </footer>
    </li>`;
}

/** @param {{problem: Wire.Concern}} props */
function Acknowledgement({ problem: { key, acknowledgement } }) {
  const [error, setError] = useState('');
  const allowed = useDeployer();
  const button = (/** @type {string} */ label, /** @type {object} */ request) => {
    const send = () =>
      call('Alerts/AcknowledgeProblem', { name: key, ...request }).then(
        () => setError(''),
        (refusal) => setError(refusal.message),
      );
    return allowed && html`<button onClick=${send}>${label}</button>${' '}`;
  };
  const choices = acknowledgement
    ? [html`acknowledged by <${Text} value=${acknowledgement.by} />${' '}`, button('Undo', { undo: true })]
    : [button('Acknowledge', {}), button('Acknowledge for a day', { duration: '86400s' })];
  return html`${choices}<${Text} value=${error} />`;
}
