// Records a keyed hash of the idempotency key of an outgoing call, which shows whether a retry has kept that key.

import type { Feature } from '../../sources/feature.ts';
import { linksOf } from './links.ts';
import { namesOf } from './names/naming.ts';

const headerLine = /\r\n((?:x-)?idempotency-key): *([^\r]+)/i;
/** Clients such as those of Stripe and OpenAI make up a key for each call, which is meant only for their own retries. */
const keyOfClient = /-retry-[\da-f-]{36}$/;
const optionNames = ['idempotencyKey', 'idempotency_key'];

export const idempotencyKeys: Feature = {
  name: 'idempotency keys',
  level: 'watch',
  start: (tracer) => ({
    writingCallSent(callNs, header) {
      const found = typeof header === 'string' ? headerLine.exec(header) : null;
      if (found === null || keyOfClient.test(found[2]!)) return;
      const isOfUser = [found[1]!, ...optionNames].some((name) => namesOf(tracer)?.spelling.userSpells(name));
      const key = isOfUser ? linksOf(tracer).keyOf('idempotency key', found[2]!) : 0;
      if (key !== 0) tracer.recorder.observe('idempotencyKey', 0, { callNs, key });
    },
  }),
};
