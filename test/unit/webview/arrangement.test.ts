// What a view hands on to that of the next run.

import { expect, it } from 'vitest';
import { captureArrangement, inheritedMessages } from '../../../webview/start/arrangement.ts';

const viewOf = (title: string, arrangement?: object) => ({
  context: { host: { arrangement }, navigation: { canRestore: () => false } },
  frame: { element: { style: {} } },
  panels: { side: { bar: { capture: () => ({ wideAndLow: false, other: true }) } } },
  trace: { overview: { title } },
});

it.each([
  ['main.ts', true, { isShown: true, diagram: null }],
  ['main.ts', false, null],
  ['other.ts', true, null],
])('only the same command stays in Messages: %s after main.ts, which has shown them: %s', (title, isShown, expected) => {
  const arrangement = captureArrangement(viewOf('main.ts'), { isShown, diagram: null });
  expect(inheritedMessages(viewOf(title, arrangement))).toEqual(expected);
});
