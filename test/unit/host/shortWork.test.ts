// The command line saves its code cache after the report, which V8 allows only with the flags of the start.

import { cachedDataVersionTag } from 'node:v8';
import { expect, it } from 'vitest';
import { asShortWork } from '../../../src/host/system/shortWork.ts';

it("restores V8's flags after the work, also if it throws", () => {
  const flags = cachedDataVersionTag();
  expect(asShortWork(() => 'result')).toBe('result');
  expect(cachedDataVersionTag()).toBe(flags);
  expect(() => asShortWork(() => JSON.parse('{'))).toThrow(SyntaxError);
  expect(cachedDataVersionTag()).toBe(flags);
});
