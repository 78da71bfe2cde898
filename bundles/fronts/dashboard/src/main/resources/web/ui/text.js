import { html, useEffect, useState } from '../lib/preact.js';
import { count, span } from './format.js';

// Control characters except tab and line feed, and the marks that change the direction of text.
const INVISIBLE = /[^\P{Cc}\t\n]|[\p{Bidi_Control}\u2028\u2029]/gu;

/**
 * Users' text with invisible characters spelled out, cut to a length that a browser lays out quickly.
 * @param {string | undefined} text
 */
export function visible(text = '', limit = 300) {
  const shown = text
    .slice(0, limit)
    .toWellFormed()
    .replace(INVISIBLE, (character) => {
      const code = character.charCodeAt(0);
      return code < 256 ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`;
    });
  return text.length > limit ? `${shown}… (${count(text.length - limit)} more characters)` : shown;
}

/**
 * Users' text, isolated so that right-to-left script does not reorder its neighbours.
 * @param {{value?: string, limit?: number}} props
 */
export const Text = ({ value, limit }) => html`<bdi>${visible(value, limit)}</bdi>`;

/** A time relative to now, which keeps itself current. @param {{value?: string}} props */
export function Time({ value }) {
  const [, setTick] = useState(0);
  const age = value ? Date.now() - Date.parse(value) : 0;
  useEffect(() => {
    const timer = setTimeout(setTick, Math.abs(age) < 120_000 ? 1000 : 30_000, Date.now());
    return () => clearTimeout(timer);
  });
  if (!value) return null;
  const text = Math.abs(age) < 2000 ? 'now' : age > 0 ? `${span(age)} ago` : `in ${span(age)}`;
  return html`<time datetime=${value} title=${new Date(value).toLocaleString()}>${text}</time>`;
}

/** A command to type; a click selects all of it. @param {{value: string}} props */
export const Command = ({ value }) => html`<code class="command">${visible(value)}</code>`;

/** @param {{values: string[]}} props */
export const Tags = ({ values }) => html`
  <ul class="tags">
    ${values.slice(0, 100).map((value) => html`<li class="tag mono"><${Text} value=${value} /></li>`)}
    ${values.length > 100 && html`<li class="muted">and ${count(values.length - 100)} more</li>`}
  </ul>`;

/** Tags for a list of facts, or nothing without values. @param {string[] | undefined} values */
export const tags = (values) => (values?.length ? html`<${Tags} values=${values} />` : undefined);

/** @param {Record<string, string> | undefined} labels */
export const labelTags = (labels) =>
  tags(
    Object.entries(labels ?? {})
      .map(([key, value]) => (value ? `${key}=${value}` : key))
      .sort(),
  );
