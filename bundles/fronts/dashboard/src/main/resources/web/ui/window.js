import { useLayoutEffect, useRef, useState } from '../lib/preact.js';

// The range moves in steps, so that scrolling seldom draws or fetches anything.
const STEP = 400;

/**
 * The part of an element that is on the screen or near it, in pixels from its top, and its width. Long lists draw only that part.
 */
export function useWindow() {
  const ref = useRef(/** @type {HTMLElement | null} */ (null));
  const [range, setRange] = useState({ from: 0, to: innerHeight + 2 * STEP, width: 0 });
  function measure() {
    const box = ref.current?.getBoundingClientRect();
    if (!box) return;
    const from = Math.max(0, Math.floor(-box.top / STEP) - 1) * STEP;
    const to = from + innerHeight + 3 * STEP;
    setRange((old) =>
      old.from === from && old.to === to && old.width === box.width ? old : { from, to, width: box.width },
    );
  }
  useLayoutEffect(measure);
  useLayoutEffect(() => {
    const listening = new AbortController();
    addEventListener('scroll', measure, { passive: true, signal: listening.signal });
    addEventListener('resize', measure, { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return { ref, ...range };
}
