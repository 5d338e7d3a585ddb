// The height that a page tells the editor, which enlarges its panel by it.

import { afterEach, expect, it, vi } from 'vitest';
import { reportReady } from '../../../webview/host/reportReady.ts';

afterEach(() => vi.unstubAllGlobals());

/** The messages of a page that has this size at first, and is 459 pixels high later. */
function messagesOf(width, height) {
  const page = new EventTarget();
  const globals = { innerWidth: width, innerHeight: height, outerHeight: 900, addEventListener: page.addEventListener.bind(page) };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  const messages = [];
  reportReady(({ kind, heightPx }) => messages.push(`${kind} ${heightPx}`));
  vi.stubGlobal('innerHeight', 459);
  for (const _ of [1, 2]) page.dispatchEvent(new Event('resize'));
  return messages;
}

it('a page that is laid out reports its height once', () => {
  expect(messagesOf(1080, 150)).toEqual(['ready 150']);
});

it.each([
  [300, 150],
  [0, 0],
])('a frame of %i × %i has no height yet, and reports its first real one', (width, height) => {
  expect(messagesOf(width, height)).toEqual(['ready 0', 'sized 459']);
});
