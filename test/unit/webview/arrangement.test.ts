// What a view hands on to that of the next run.

import { expect, it } from 'vitest';
import { captureArrangement, inheritedMessages } from '../../../webview/start/arrangement.ts';

const viewOf = (title: string, arrangement?: object, chosenView: string | null = null) => ({
  context: { host: { arrangement }, store: { get: () => ({ chosenView }) }, navigation: { canRestore: () => false } },
  frame: { element: { style: {} } },
  panels: { side: { bar: { capture: () => null } } },
  trace: { overview: { title } },
});

it.each([
  ['main.ts', 'messages', { isShown: true, diagram: null }],
  ['main.ts', 'overview', { isShown: false, diagram: null }],
  ['main.ts', null, null],
  ['other.ts', 'messages', null],
])('only the same command keeps a view that the user has chosen: %s after main.ts with %s', (title, chosenView, expected) => {
  const arrangement = captureArrangement(viewOf('main.ts', undefined, chosenView));
  expect(inheritedMessages(viewOf(title, arrangement))).toEqual(expected);
});

it('a choice outlasts a run in which the user has chosen nothing', () => {
  const first = captureArrangement(viewOf('main.ts', undefined, 'overview'));
  expect(captureArrangement(viewOf('main.ts', first)).choice).toEqual(first.choice);
});
