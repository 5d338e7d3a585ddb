// Checks the trace of the fetch template: status 429 causes a pause and few retries, and each batch is committed in another thread.

import { expect } from 'vitest';

interface Line {
  readonly type: string;
  readonly id: string;
  readonly name: string;
  readonly kind: string;
  readonly thread: string;
  readonly cause: string | null;
  readonly startNs: number;
  readonly endNs: number;
  readonly createdNs: number;
  readonly settledNs: number;
}

/** Takes the parsed NDJSON export of a traced `npm start`. */
export function check(lines: readonly object[]): void {
  const all = lines as readonly Line[];
  const named = (type: string, start: string): Line[] => all.filter((line) => line.type === type && line.name.startsWith(start));
  const requestsTo = (origin: string): Line[] => {
    const thread = named('lane', origin)[0].id;
    return named('event', 'GET ').filter((event) => event.thread === thread && event.kind === 'receive' && event.cause !== null);
  };
  const limited = requestsTo('limited origin');
  expect(limited.length, 'the limited origin refuses some of its 6 URLs').toBeGreaterThan(6);
  expect(limited.length, 'few requests are wasted on the limited origin').toBeLessThan(18);
  expect(named('span', 'pause of'), 'status 429 causes a pause').not.toEqual([]);
  expect(named('task', 'Engine.#backOff').length, 'each retry waits first').toBeGreaterThanOrEqual(limited.length - 6);
  expect(requestsTo('healthy origin').length, 'each request has an arrow to its origin').toBe(14);

  const main = named('task', 'fetchFromThreeOrigins')[0].thread;
  const commits = named('span', 'commit').filter(({ thread }) => thread !== main);
  const batches = named('task', 'Writer.commit').filter(({ thread }) => thread === main);
  expect(batches.length, 'results are stored in several batches').toBeGreaterThan(2);
  const early = batches.filter(
    ({ createdNs, settledNs }) => !commits.some(({ startNs, endNs }) => createdNs < endNs && startNs < settledNs),
  );
  expect(early, 'each batch waits for a commit of a writer thread').toEqual([]);
}
