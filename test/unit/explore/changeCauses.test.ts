// The messages that the story names if several nodes have made the same change.

import { expect, it } from 'vitest';
import { ChangeCauses } from '../../../src/explore/cluster/changeCauses.ts';

const [a, b] = ['a', 'b'].map((id) => ({ id, status: 'up' }));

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
