// The answer of Plans/GetPlan for people.
import { html } from '../lib/preact.js';
import { Changes } from '../ui/changes.js';
import { count, counted, number, words } from '../ui/format.js';
import { Notice } from '../ui/state.js';
import { Text } from '../ui/text.js';

/**
 * @typedef {import('../ui/format.js').Amount} Amount
 * @typedef {{wave?: number, action?: string, slot?: Amount, fromNode?: string, toNode?: string}} PlanStep
 * @typedef {{name?: string, converges?: boolean, created?: Amount, replaced?: Amount, stopped?: Amount, waves?: number,
 *   runningBefore?: Amount, fewestRunning?: Amount, runningAfter?: Amount, steps?: PlanStep[], awaitsPromotion?: boolean,
 *   pending?: {count?: Amount, reason?: string, details?: string[]}[]}} ServicePlan
 * @typedef {{outcome?: string, changes?: {fields?: import('../ui/changes.js').FieldChange[]}[], services?: ServicePlan[]}} PlanResponse
 */

const MOST_SERVICES = 20;
const MOST_WAVES = 8;
const MOST_STEPS = 6;

/** @param {{plan: PlanResponse}} props */
export function Plan({ plan }) {
  const fields = (plan.changes ?? []).flatMap((change) => change.fields ?? []);
  const services = (plan.services ?? []).toSorted(
    (a, b) => Number(a.converges ?? false) - Number(b.converges ?? false),
  );
  return html`
    <${Outcome} outcome=${plan.outcome} />
    ${fields.length > 0 && html`<${Changes} fields=${fields} />`}
    ${services.slice(0, MOST_SERVICES).map((service) => html`<${Tasks} service=${service} />`)}
    ${services.length > MOST_SERVICES && html`<p class="muted">and ${counted(services.length - MOST_SERVICES, 'more service')}</p>`}`;
}

/** @param {{outcome?: string}} props */
function Outcome({ outcome }) {
  if (outcome === 'NO_CHANGE') return html`<${Notice} tone="idle">Nothing would change.<//>`;
  if (outcome === 'CHANGE') return html`<${Notice} tone="good">The cluster would converge.<//>`;
  return html`<${Notice} tone="warn"><strong>A service would be short of tasks.</strong><//>`;
}

/** @param {{service: ServicePlan}} props */
function Tasks({ service }) {
  const effects = Object.entries({ created: service.created, replaced: service.replaced, stopped: service.stopped })
    .filter(([, tasks]) => number(tasks))
    .map(([effect, tasks]) => `${counted(tasks, 'task')} ${effect}`);
  const waves = [...Map.groupBy(service.steps ?? [], (step) => step.wave)].slice(0, MOST_WAVES);
  const more = number(service.waves) - waves.length;
  return html`
    <div class="effect stack">
      <div>
        <h3><${Text} value=${service.name} />: ${effects.join(', ') || 'no task changes'}</h3>
        <p class="muted">
          Running: ${count(service.runningBefore)} now, at least ${count(service.fewestRunning)} meanwhile, ${count(service.runningAfter)} at the end
        </p>
      </div>
      ${service.pending?.map(
        (pending) => html`
        <div class="warn">
          <strong class="toned">${counted(pending.count, 'task')} would wait:</strong> <${Text} value=${pending.reason} />
          <ul class="muted">${pending.details?.map((detail) => html`<li><${Text} value=${detail} /></li>`)}</ul>
        </div>`,
      )}
      ${
        waves.length > 0 &&
        html`
        <ol class="steps">
          ${waves.map(
            ([wave, steps]) => html`
            <li>
              <span class="muted">Wave ${wave}</span>
              <ul class="tags">
                ${steps.slice(0, MOST_STEPS).map((step) => html`<${Step} step=${step} />`)}
                ${steps.length > MOST_STEPS && html`<li class="muted">and ${count(steps.length - MOST_STEPS)} more</li>`}
              </ul>
            </li>`,
          )}
          ${more > 0 && html`<li><span /><span class="muted">and ${counted(more, 'more wave')}</span></li>`}
        </ol>`
      }
      ${service.awaitsPromotion && html`<p>Then the update waits for its promotion.</p>`}
    </div>`;
}

/** @param {{step: PlanStep}} props */
function Step({ step: { action = '', slot, fromNode, toNode } }) {
  const moves = fromNode && toNode && fromNode !== toNode;
  const node = action === 'STOP' ? fromNode : toNode;
  return html`
    <li class="tag">
      ${words(action)} ${number(slot) ? `slot ${slot}` : 'task'}${' '}
      <span class="muted">
        ${moves ? html`from <${Text} value=${fromNode} /> to ` : node ? 'on ' : 'without a node'}<${Text} value=${node} />
      </span>
    </li>`;
}
