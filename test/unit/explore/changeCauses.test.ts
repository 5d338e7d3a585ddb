// The changes of state that the report of a violated invariant has.

import { expect, it } from 'vitest';
import { ChangeCauses } from '../../../src/explore/cluster/changeCauses.ts';
import { tellFaults } from '../../../src/explore/cluster/tellFailure.ts';
import { translateText } from '../../../src/text/translate.ts';

const [a, b, c] = ['a', 'b', 'c'].map((name) => ({ name, status: 'up' }));

it('it has how each rival got its state, and the state in which the decisive message was sent', () => {
  const causes = new ChangeCauses();
  const states = new Map();
  let nowMs = 0;
  const turn = (node, ...changes: readonly object[]) => {
    causes.startTurn();
    nowMs++;
    for (const change of changes) {
      const before = states.get(node);
      states.set(node, { ...before, ...change });
      causes.onChange(node, before, states.get(node), null, nowMs);
    }
  };
  const vote = (sender, receiver) => {
    const message = { name: 'vote', place: null };
    causes.onOccurrence({ sender, receiver, message });
    turn(receiver, { role: 'leader' });
    causes.onOccurrence({ sender, receiver, message, isReceipt: true });
  };
  for (const node of [a, b, c]) turn(node, { role: 'follower', term: 0 });
  for (const node of [a, b]) turn(node, { role: 'candidate' }, { term: 1 });
  vote(a, b);
  turn(c, { term: 1 });
  vote(c, a);
  const run = { applied: [], nodes: [], heldUp: [], overtakings: [], failure: { steps: causes.stepsBefore(a) } };
  expect(tellFaults(run, ({ name }) => name).map(({ text }) => translateText(text))).toEqual([
    'At 4.00 ms, a changes to role = candidate, term = 1.',
    'At 5.00 ms, b changes to role = candidate, term = 1.',
    'At 6.00 ms, b has received vote from a, and changes to role = leader. When a sent it, it had role = candidate, term = 1.',
    'At 8.00 ms, a has received vote from c, and changes to role = leader. When c sent it, it had role = follower, term = 1.',
  ]);
});
