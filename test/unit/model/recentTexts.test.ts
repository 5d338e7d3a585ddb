// Remembered texts never stand in for others.

import { expect, it } from 'vitest';
import { textAt } from '../../../src/model/wire/recentTexts.ts';

it('tells apart texts that differ in any one byte, or only in their length', () => {
  const texts = [1, 12, 13, 40, 159, 160, 161, 300].flatMap((length) =>
    Array.from({ length }, (_, at) => `${'a'.repeat(at)}b${'a'.repeat(length - at - 1)}`),
  );
  const twice = [...texts, '', 'größe', ...texts.toReversed(), 'größe'];
  expect(twice.map((text) => textAt(Buffer.from(`<${text}>`), 1, Buffer.byteLength(text)))).toEqual(twice);
});
