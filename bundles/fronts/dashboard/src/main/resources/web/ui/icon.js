import { html } from '../lib/preact.js';

const RING = 'M8 1.75a6.25 6.25 0 1 0 0 12.5 6.25 6.25 0 0 0 0-12.5';

// Paths on a grid of 16. Each tone has a shape of its own, so that no state depends on colour.
const PATHS = {
  good: `${RING}M5.4 8.2l1.8 1.8 3.4-3.8`,
  busy: `${RING}M8 4.8V8l2.2 1.4`,
  warn: 'M8 2l6.5 11.5h-13zM8 6.6v2.8M8 11.5v.01',
  bad: 'M5.4 1.75h5.2l3.65 3.65v5.2l-3.65 3.65H5.4L1.75 10.6V5.4zM6 6l4 4M10 6l-4 4',
  idle: `${RING}M5.5 8h5`,
  cluster: 'M2 2h5v5H2zM9 2h5v5H9zM2 9h5v5H2zM9 9h5v5H9z',
  problems: 'M3.75 11.5V6.5a4.25 4.25 0 0 1 8.5 0v5M2.25 11.5h11.5M6.5 14h3',
  services: 'M8 1.75l5.5 3v6.5l-5.5 3-5.5-3v-6.5zM2.5 4.75l5.5 3 5.5-3M8 7.75v6.5',
  containers: 'M1.75 3.5h12.5v9H1.75zM5 6v4M8 6v4M11 6v4',
  routes: `${RING}c-3.5 3-3.5 9.5 0 12.5 3.5-3 3.5-9.5 0-12.5M1.75 8h12.5`,
  backups: 'M2 2.5h12v3H2zM3 5.5v8h10v-8M6.5 8.5h3',
  teams: 'M6 2.5a2.4 2.4 0 1 0 .01 0M1.5 13.5c0-5 9-5 9 0M10.75 2.75c2.4.6 2.4 3.8 0 4.4M12.5 10c1.3.6 2 1.8 2 3.5',
  stacks: 'M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3',
  nodes: 'M2 2.5h12V7H2zM2 9h12v4.5H2zM4.5 4.75h.01M4.5 11.25h.01',
  networks: 'M6 2h4v3.5H6zM1.5 10.5h4V14h-4zM10.5 10.5h4V14h-4zM8 5.5V8M3.5 10.5V8h9v2.5',
  secrets: 'M3 7h10v7H3zM5.25 7V4.75a2.75 2.75 0 0 1 5.5 0V7M8 9.75v1.5',
  configs: 'M3.5 1.75H9l3.5 3.5v9h-9zM6 8h4M6 11h4',
  volumes: 'M3 4c0-2.7 10-2.7 10 0S3 6.7 3 4v8c0 2.7 10 2.7 10 0V4M3 8c0 2.7 10 2.7 10 0',
  plugins: 'M5.5 1.75V5M10.5 1.75V5M3.5 5h9v2a4.5 4.5 0 0 1-9 0zM8 11.5v2.75',
  events: 'M1.5 8h3l2-5 3 10 2-5h3',
  audit: 'M5.5 3H3v11.25h10V3h-2.5M5.5 1.75h5v2.5h-5zM5.75 9.25l1.6 1.6 3-3.35',
  menu: 'M2 4h12M2 8h12M2 12h12',
  leave: 'M6 2.5H2.5v11H6M10.5 5l3 3-3 3M13.5 8H6',
  theme: `${RING}v12.5M8 5h5M8 8h6M8 11h5`,
};

/** @param {{name: keyof typeof PATHS}} props */
export const Icon = ({ name }) =>
  html`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
