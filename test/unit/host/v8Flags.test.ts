// The command line saves its code cache at its exit, which V8 allows only with the flags of the start.

import { cachedDataVersionTag } from 'node:v8';
import { expect, it } from 'vitest';
import { asShortWork } from '../../../src/host/system/shortWork.ts';
import { changeV8, restoreV8 } from '../../../src/host/system/v8Flags.ts';

it("restores V8's flags after short work, also if it throws", () => {
  const flags = cachedDataVersionTag();
  expect(asShortWork(() => 'result')).toBe('result');
  expect(cachedDataVersionTag()).toBe(flags);
  expect(() => asShortWork(() => JSON.parse('{'))).toThrow(SyntaxError);
  expect(cachedDataVersionTag()).toBe(flags);
});

it('restores the flags that keep the heap small for a large trace', () => {
  // An earlier test may have read one.
  restoreV8();
  const flags = cachedDataVersionTag();
  changeV8('collectEarly');
  changeV8('keepNewSpace');
  expect(cachedDataVersionTag()).not.toBe(flags);
  restoreV8();
  expect(cachedDataVersionTag()).toBe(flags);
});
