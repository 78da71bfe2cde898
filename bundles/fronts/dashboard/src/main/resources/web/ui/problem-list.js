import { call } from '../api.js';
import { html, useState } from '../lib/preact.js';
import { count } from './format.js';
import { Icon } from './icon.js';
import { link } from './links.js';
import { useDeployer } from './live.js';
import { href } from './route.js';
import { Command, Text, Time } from './text.js';

/** What needs attention, with the reason and the next step. @param {{problems: Wire.Concern[], total?: number, folded?: number}} props */
export function ProblemList({ problems, total = problems.length, folded = 4 }) {
  const [all, setAll] = useState(false);
  if (!problems.length) return null;
  return html`
    <ul class="problems card" aria-label=${problems[0]?.ended ? 'Ended' : 'Needs attention'}>
      ${(all ? problems : problems.slice(0, folded)).map((problem) => html`<${Item} key=${problem.key + (problem.ended ?? '')} problem=${problem} />`)}
      ${
        problems.length > folded &&
        html`
          <li class="row muted">
            <button aria-expanded=${all} onClick=${() => setAll(!all)}>
              ${all ? 'Show fewer' : `Show ${problems.length - folded} more`}
            </button>
            ${total > problems.length && `${count(total)} in all; these are the most severe.`}
          </li>`
      }
    </ul>`;
}

/** @param {{problem: Wire.Concern}} props */
function Item({ problem }) {
  const tone = problem.acknowledgement || problem.ended ? 'idle' : problem.severity === 'CRITICAL' ? 'bad' : 'warn';
  const name =
    problem.id && ['node', 'service'].includes(problem.kind)
      ? link(problem.kind, problem.id, problem.name)
      : html`<${Text} value=${problem.name || problem.kind} />`;
  return html`
    <li class="problem ${tone}">
      <${Icon} name=${tone} /><span class="unseen">${problem.severity.toLowerCase()}</span>
      <div><strong>${name}</strong>: <${Text} value=${problem.reason} limit=${1000} /></div>
      <p class="muted" hidden=${Boolean(problem.ended)}>
        <${Text} value=${problem.nextStep} />${' '}
        ${problem.taskId && html`<a href=${href('tasks', problem.taskId)}>Show a task</a>${' '}`}
        ${problem.command && html`<${Command} value=${problem.command} />`}
      </p>
      <footer class="muted">
        <span>${problem.code}${problem.since && html`, began <${Time} value=${problem.since} />`}</span>
        <p>${problem.ended ? html`ended <${Time} value=${problem.ended} />` : html`<${Acknowledgement} problem=${problem} />`}</p>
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
    : [button('Acknowledge', {}), button('For a day', { duration: '86400s' })];
  return html`${choices}<${Text} value=${error} />`;
}
