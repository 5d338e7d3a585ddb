// The two runs that make two nodes act at once, and the messages that the story names.

import { expect, it } from 'vitest';
import { ChangeCauses } from '../../../src/explore/cluster/changeCauses.ts';
import { planContest, planLead } from '../../../src/explore/cluster/contest.ts';

const [a, b] = ['a', 'b'].map((id) => {
  const node = { id, isPeer: true, status: 'up' };
  return Object.assign(node, { actor: node });
});
const events = new Map([
  ['send GET', { count: 1 }],
  ['send beat', { count: 90, isBetweenPeers: true }],
  ['send ask', { count: 2, isBetweenPeers: true }],
  ['state role=chief', { count: 1 }],
]);
const knowledge = { events, servers: ['a', 'b', 'c'], maxFaultMs: 4000 };

it('a node pauses at the rarest message between servers, until its rival has sent the same', () => {
  const plan = planLead(12, knowledge);
  const contestAt = (atMs) => {
    const sends = [{ sender: a }, { sender: b, message: { atMs } }];
    return planContest({
      plan,
      events,
      applied: [{ fault: plan.faults[0], atMs: 100, nodes: [a] }],
      occurrences: new Map([['send ask', sends]]),
    });
  };
  expect(contestAt(300).faults).toMatchObject([
    { kind: 'pause', when: { event: 'send ask', nth: 1 }, ms: 208 },
    { kind: 'partition', when: { event: 'send ask', nth: 2 }, peers: ['a'] },
    { kind: 'partition', when: { event: 'state role=chief', nth: 1 }, who: 'sender' },
  ]);
  expect([contestAt(5000), planLead(13, knowledge)]).toEqual([undefined, undefined]);
});

it('each rival has the message of the turn in which it has changed', () => {
  const causes = new ChangeCauses();
  for (const [receiver, name] of [
    [a, 'vote'],
    [a, 'beat'],
    [b, 'vote'],
  ]) {
    causes.startTurn();
    if (name === 'vote') causes.onOccurrence({ receiver, change: { text: 'role = chief' } });
    causes.onOccurrence({ receiver, isReceipt: true, message: { name } });
  }
  expect(causes.ofRivals(b).map(({ receipt }) => `${receipt.receiver.id} ${receipt.message.name}`)).toEqual(['a vote', 'b vote']);
});
