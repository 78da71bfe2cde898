import { useCall } from './live.js';

const PERIOD_MILLIS = 3000;

/**
 * The updates that are not promoted yet, by the id of their service.
 * @returns {Map<string, {word: string, newFrom: number}>} the word for the new tasks, and their lowest spec version
 */
export function useCanaries() {
  const updates = useCall('Promotions/ListStagedUpdates', {}, undefined, PERIOD_MILLIS).data?.updates ?? [];
  return new Map(
    updates
      .filter(({ phase }) => phase === 'CANARY' || phase === 'PREVIEW')
      .map(({ serviceId, phase, newFrom }) => [serviceId, { word: phase.toLowerCase(), newFrom: Number(newFrom) }]),
  );
}
