import { call, Unanswered, watch } from '../api.js';
import { html } from '../lib/preact.js';
import { useDeployer } from '../ui/live.js';
import { go } from '../ui/route.js';
import { awaitsPromotion } from '../ui/service-state.js';
import { Action, Outdated } from './action.js';
import { describePromotion } from './promotion.js';

/**
 * @param {Wire.Sent<Wire.PageStackRequest>} request @param {Wire.PageStackResponse} answer to that request
 * @param {() => void} [done] called after the change
 * @returns {import('./action.js').Change}
 */
export function stackChange(request, answer, done) {
  const { plan, fingerprint, problems, warnings, mounts } = answer;
  if (problems.length) throw new Error(problems.join('; '));
  async function apply() {
    const result = await call('Page/Stack', { ...request, fingerprint }).catch((error) =>
      error instanceof Unanswered ? resultOf(fingerprint) : Promise.reject(error),
    );
    if (result.problems.length) throw new Error(result.problems.join('; '));
    if (!result.applied) throw new Outdated();
    done?.();
  }
  return { plan, apply, warnings, notes: mounts };
}

/** Asks for the result of a change once the connection is back. @param {string} fingerprint @returns {Promise<Wire.PageStackResponse>} */
const resultOf = (fingerprint) =>
  new Promise((resolve, reject) =>
    watch('Page/StackResult', { fingerprint }, resolve, (error) => error && reject(error)),
  );

/** @param {string} stack @param {Wire.ServiceSummary[]} services */
async function promotion(stack, services) {
  const change = await preparation({ stack, action: 'PROMOTE' })();
  // Read after the plan, so that it cannot promote a newer version than the one shown.
  const names = new Set(change.plan?.services.map(({ name }) => name));
  const planned = services.filter((service) => awaitsPromotion(service) || names.has(service.name));
  return { ...change, details: await Promise.all(planned.map(({ id }) => describePromotion(id))) };
}

/** @param {Wire.Sent<Wire.PageStackRequest>} request @param {() => void} [done] */
const preparation = (request, done) => async () => stackChange(request, await call('Page/Stack', request), done);

export const DeployButton = () =>
  useDeployer() && html`<button class="primary" onClick=${() => go('deploy')}>Deploy a stack</button>`;

/** @param {{stack: string, services: Wire.ServiceSummary[]}} props */
export const StackActions = ({ stack, services }) => html`
  <${Action} label="Promote" subject=${stack} offered=${services.some(awaitsPromotion)} primary
    prepare=${() => promotion(stack, services)} explanation="Promotes all canary and blue-green updates of the stack." />
  <${Action} label="Roll back" subject=${stack} offered=${services.length > 0}
    prepare=${preparation({ stack, action: 'ROLL_BACK' }, () => go('stacks', stack))}
    explanation="Rolls all services back to the last revision that ran successfully." />
  <${Action} label="Remove" subject=${stack} offered=${services.length > 0} danger
    prepare=${preparation({ stack, action: 'REMOVE' }, () => go('stacks'))}
    explanation="Removes these objects and the history of the stack. Volumes are kept." />`;

/** @param {{stack: string, revision: string}} props */
export const RestoreStack = ({ stack, revision }) => html`
  <${Action} label="Roll back to ${revision}" subject=${stack} prepare=${preparation({ stack, revision, action: 'ROLL_BACK' })}
    explanation="Rolls all services back to this revision." />`;
