// When a search blames the chunks in which data arrives.

import { expect, it } from 'vitest';
import { findJoinedChunk } from '../../../src/explore/joinedChunk.ts';

const sites = { socket: { isBackground: false }, timer: { isBackground: false } };

/** A number is a chunk of that many bytes, and a string is a timer. */
function runOf(hasFailed: boolean, ...events: readonly (number | string)[]) {
  let chunks = 0;
  const steps = events.map((event) =>
    typeof event === 'string'
      ? { id: `timer.${event}#0`, lineage: event, kind: 'timer' }
      : { id: `socket.0#${chunks}`, lineage: `chunk ${chunks++}`, kind: 'data', data: [event, 0] },
  );
  return { failure: hasFailed ? {} : null, schedule: { threads: [{ name: 'main', sites, steps }] } };
}

it.each([
  ['blames two chunks that were joined', [20], [10, 10], true],
  ['blames a split chunk at which the run has failed', [10], [20], true],
  ['does not blame an end of input in place of data', [0], [20], false],
  ['does not blame other data', [30], [10], false],
  ['does not blame a chunk if two timers have changed places too', [20, 'b', 'a'], [10, 10, 'a', 'b'], false],
])('%s', (_, failing, passing, isBlamed) => {
  const runs = [runOf(true, ...failing), runOf(false, ...passing)];
  expect(findJoinedChunk(runs[0], runs[1], runs) !== null).toBe(isBlamed);
});
