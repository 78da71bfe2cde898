// Preact with its hooks, and htm as its template syntax. The build takes the three files from Maven Central.
import htm from './htm/htm.module.js';
import { h } from './preact/preact.module.js';

export * from './preact/hooks.module.js';
export * from './preact/preact.module.js';
export const html = htm.bind(h);
