// Which parts of a subject, a job's name or a key are recorded.

import { expect, it } from 'vitest';
import { Keys, withoutMailAddresses } from '../../../src/tracer/features/handoffs/keys.ts';

const keys = new Keys(undefined, 'NATS', '', (word) => ['cmd', 'getPayments'].includes(word));

it("an object that is a subject, as a pattern of NestJS, keeps the words of the program's source", () => {
  expect(keys.nameOf('{"cmd":"getPayments","user":"ada"}', true)).toBe('{"cmd":"getPayments",":id":":id"}');
});

it('no part of a mail address remains in a key of Redis', () => {
  expect(withoutMailAddresses('notify:ada.byron@example.co.uk:inbox')).toBe('notify:00:inbox');
});
