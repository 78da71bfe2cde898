import { html } from '../lib/preact.js';
import { href } from './route.js';
import { Text } from './text.js';

const HUES = 10;

/** @type {Map<string, number>} */
const hues = new Map();

/**
 * The class with the colour of a service. Colours go out in turn, so the first ten services differ.
 * @param {string} serviceId
 */
export function hue(serviceId) {
  if (!hues.has(serviceId)) hues.set(serviceId, hues.size % HUES);
  return `hue-${hues.get(serviceId)}`;
}

/** A link to the page of an object. @param {string} kind such as "node" @param {string} id @param {string} [name] */
export const link = (kind, id, name) =>
  html`<a href=${href(`${kind}s`, id)}><${Text} value=${name || id} limit=${120} /></a>`;

/** Links with commas between them, or nothing without links. @param {unknown[]} links */
export const listed = (links) => (links.length ? links.map((each, index) => [index ? ', ' : '', each]) : undefined);
