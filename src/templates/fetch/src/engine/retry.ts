// Whether and when a failed request is repeated.

const maxBackoffMs = 30_000;

/** Full jitter: requests that have failed together must not return together. */
export function backoffMs(firstMs: number, failures: number): number {
  return Math.random() * Math.min(maxBackoffMs, firstMs * 2 ** (failures - 1));
}

/** Reads seconds or a date. */
export function retryAfterMs(retryAfter = '', serverDate = ''): number | undefined {
  return /^\s*\d+(\.\d+)?\s*$/.test(retryAfter) ? Number(retryAfter) * 1000 || undefined : msUntil(retryAfter, serverDate);
}

/** Compares with the `Date` header of the same response, because the local clock can be wrong. Returns undefined for the past. */
export function msUntil(time: string | number, serverDate = ''): number | undefined {
  const durationMs = (typeof time === 'number' ? time : parseDate(time)) - (parseDate(serverDate) || Date.now());
  return durationMs > 0 ? durationMs : undefined;
}

/** A date without a zone is in UTC, but `Date.parse` would take it for local time. */
function parseDate(text: string): number {
  if (!/\d:\d\d/.test(text)) return Number.NaN;
  const hasZone = /(GMT|UTC?|Z|:\d\d(\.\d+)? ?[+-]\d\d:?\d\d|\b[ECMP][SD]T)\b/i.test(text);
  return Date.parse(hasZone ? text : text.trim() + (/\dT\d/.test(text) ? 'Z' : ' GMT'));
}

/** Allows 100 retries, and one more for every five URLs, so that an origin in trouble does not get four times the load. */
export class RetryBudget {
  #tokens = 100;

  earn(): void {
    this.#tokens = Math.min(1000, this.#tokens + 0.2);
  }

  spend(): boolean {
    if (this.#tokens < 1) return false;
    this.#tokens--;
    return true;
  }
}
