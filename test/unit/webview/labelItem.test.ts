// What the label of a thread says about its busy time.

import { expect, it } from 'vitest';
import { showFacts } from '../../../webview/panels/labels/labelItem.ts';

it.each([
  ['40%', 'main thread · 40% running'],
  ['', 'main thread'],
])('a thread is called running only if its share is known, which it is not after an import: %j', (facts, title) => {
  const item = { title: '', querySelector: () => ({ replaceChildren() {} }) };
  showFacts(item, { kind: 'thread', label: 'main thread', facts });
  expect(item.title).toBe(title);
});
