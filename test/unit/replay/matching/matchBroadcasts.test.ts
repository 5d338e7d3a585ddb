// Matching of broadcasts: one message per receiver.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import { Choices, pairsOf, type RecordPosition, SimulatedRun } from './simulatedRun.ts';

const threads = 4;

/**
 * Simulates one channel per thread. A post takes `length()` ns, and all other threads receive posts in the order in which they ended.
 * `gap()` is the time between the starts of two posts.
 */
function runBroadcasts(choices: Choices, gap: () => number, length: () => number): SimulatedRun {
  const run = new SimulatedRun(threads);
  const endpoints = Array.from({ length: threads }, (_, thread) => run.endpoint(thread, 'broadcastChannel', '10 news'));
  run.timeNs = 100;
  const busyUntil = endpoints.map(() => 0);
  const posts: { readonly place: RecordPosition; readonly sender: number; readonly endNs: number }[] = [];
  while (choices.hasMore) {
    run.timeNs += gap();
    const sender = choices.below(threads);
    if (busyUntil[sender] >= run.timeNs) continue;
    const bytes = length();
    const endNs = run.timeNs + bytes;
    busyUntil[sender] = endNs;
    posts.push({ place: run.record('send', sender, endpoints[sender], 0, bytes), sender, endNs });
  }
  run.timeNs += 1000;
  for (const { place, sender } of posts.toSorted((a, b) => a.endNs - b.endNs)) {
    for (const [receiver, endpoint] of endpoints.entries())
      if (receiver !== sender) run.expectPair(place, run.record('receive', receiver, endpoint));
  }
  return run;
}

describe('matchMessages, on broadcast channels', () => {
  it('property: matches every receiver when posts do not overlap', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(1000), { maxLength: 60 }), (numbers) => {
        const choices = new Choices(numbers);
        const run = runBroadcasts(
          choices,
          () => 20,
          () => choices.below(15),
        );
        const records = run.threads();
        expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
      }),
    );
  });

  it('property: never names a wrong sender when posts overlap', async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(1000), { maxLength: 90 }), (numbers) => {
        const choices = new Choices(numbers);
        const run = runBroadcasts(
          choices,
          () => choices.below(10),
          () => choices.below(15),
        );
        const records = run.threads();
        const expectedPairs = new Set(run.expectedPairs(records));
        expect(pairsOf(matchMessages(records)).filter((pair) => !expectedPairs.has(pair))).toEqual([]);
      }),
    );
  });

  it('reports overlapping posts as ambiguous, and matches later posts again', () => {
    const run = new SimulatedRun(3);
    const [a, b, c] = [0, 1, 2].map((thread) => run.endpoint(thread, 'broadcastChannel', '10 news')) as [number, number, number];
    run.timeNs = 100;
    run.record('send', 0, a, 0, 50);
    run.record('send', 1, b, 0, 50);
    run.timeNs = 500;
    const last = run.record('send', 0, a, 0, 5);
    run.timeNs = 600;
    for (let n = 0; n < 2; n++) run.record('receive', 2, c);
    const known = run.record('receive', 2, c);
    const messages = matchMessages(run.threads()).filter(({ receiveThread }) => receiveThread === 2);
    expect(messages.map(({ sendRow, receiveRow, reason }) => `${sendRow} ${receiveRow} ${reason}`)).toEqual([
      '-1 0 ambiguous',
      '-1 1 ambiguous',
      `${last.row} ${known.row} none`,
    ]);
  });

  it('does not match a post that was sent while the receiver opened its channel', () => {
    const run = new SimulatedRun(2);
    const sender = run.endpoint(0, 'broadcastChannel', '0 news');
    const receiver = run.endpoint(1, 'broadcastChannel', '50 news');
    run.timeNs = 20;
    run.record('send', 0, sender, 0, 5);
    run.timeNs = 60;
    run.record('send', 0, sender, 0, 5);
    run.timeNs = 100;
    run.record('receive', 1, receiver);
    expect(pairsOf(matchMessages(run.threads()))).toEqual([]);
  });

  it('matches no post after the time from which records of a sender are lost', () => {
    const run = new SimulatedRun(3);
    const [a, b, c] = [0, 1, 2].map((thread) => run.endpoint(thread, 'broadcastChannel', '2 news')) as [number, number, number];
    run.timeNs = 10;
    run.expectPair(run.record('send', 0, a, 0, 1), run.record('receive', 2, c));
    run.timeNs = 15;
    run.expectPair(run.record('send', 1, b, 0, 1), run.record('receive', 2, c));
    run.timeNs = 20;
    run.record('send', 1, b, 0, 1); // lost
    run.timeNs = 30;
    run.record('send', 0, a, 0, 1);
    for (let n = 0; n < 2; n++) run.record('receive', 2, c);
    const threads = run.threads([1, 0.7, 1]);
    const found = matchMessages(threads).filter(({ receiveThread }) => receiveThread === 2);
    expect(found.map(({ receiveRow, reason }) => `${receiveRow} ${reason}`)).toEqual(['0 none', '1 none', '2 ambiguous', '3 lost']);
  });

  it('reports one message for a post without receivers', () => {
    const run = new SimulatedRun(1);
    const channel = run.endpoint(0, 'broadcastChannel', '0 lonely');
    run.timeNs = 10;
    run.record('send', 0, channel, 0, 1);
    expect(matchMessages(run.threads()).map(({ name, reason }) => `${name} ${reason}`)).toEqual(['lonely closed']);
  });
});
