// Your actors. Workers import this module, so export each of them here.

import { actor } from '../src/actor.ts';
import type { Reply } from '../src/reply.ts';

type Message = { kind: 'add'; by: number } | { kind: 'total'; reply: Reply<number> };

export const counter = actor({ start: () => 0, receive: addUp });

/** Returns the next state. An error is a crash, after which `start` runs again. */
async function addUp(total: number, message: Message): Promise<number> {
  switch (message.kind) {
    case 'add':
      if (message.by < 0) throw new RangeError(`Can't add ${message.by}.`);
      return total + message.by;
    case 'total':
      message.reply(total);
      return total;
  }
}
