import { html } from '../lib/preact.js';
import { number, percent } from './format.js';

/**
 * A bar of parts of a whole. The caller gives the numbers as text too.
 * @param {{whole: number, parts: [number, string?][]}} props
 */
export const Meter = ({ whole, parts }) => html`
  <div class="meter" aria-hidden="true">
    ${parts.map(([size, tone]) => size > 0 && html`<span class=${tone} style=${{ width: `${(100 * size) / Math.max(whole, size)}%` }} />`)}
  </div>`;

/** @typedef {import('./format.js').Amount} Amount */

/** @param {{reserved: Amount, capacity: Amount}} props */
export const ReservedMeter = ({ reserved, capacity }) => html`
  <${Meter} whole=${number(capacity)} parts=${[[number(reserved), number(reserved) > 0.9 * number(capacity) ? 'warn' : undefined]]} />`;

/**
 * The reserved share of a resource.
 * @param {{reserved: Amount, capacity: Amount, format: (amount: Amount) => string}} props
 */
export const Gauge = ({ reserved, capacity, format }) => html`
  <div class="gauge" title="${format(reserved)} of ${format(capacity)} reserved">
    <${ReservedMeter} reserved=${reserved} capacity=${capacity} /><span>${percent(reserved, capacity)}</span>
  </div>`;
