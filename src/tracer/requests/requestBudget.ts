// Limits how many requests become activities, because a reader keeps an object for each, and a load test has millions.

import type { Nanoseconds } from '../../model/units.ts';

const maxBurst = 10_000;
const maxPerSecond = 100;

/** A token bucket. The returned function says whether to record a request. `note` is called for the first one that is dropped. */
export function createRequestBudget(note: (text: string) => void): (nowNs: Nanoseconds) => boolean {
  let tokens = maxBurst;
  let lastNs = 0;
  let isNoted = false;
  return (nowNs) => {
    tokens = Math.min(maxBurst, tokens + ((nowNs - lastNs) / 1e9) * maxPerSecond);
    lastNs = nowNs;
    if (tokens >= 1) {
      tokens--;
      return true;
    }
    if (!isNoted) note(`Under load, the lanes of routes show only ${maxPerSecond} requests per second, and slow or failed ones.`);
    isNoted = true;
    return false;
  };
}
