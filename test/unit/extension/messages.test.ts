// Validation of messages from a webview, and special numbers in JSON.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isViewMessage } from '../../../src/protocol/editorMessages.ts';
import { packNumbers, unpackNumbers } from '../../../src/protocol/jsonNumbers.ts';

describe('isViewMessage', () => {
  it('accepts every message that a timeline sends', () => {
    const messages = [
      { kind: 'ready', heightPx: 300, windowHeightPx: 700 },
      { kind: 'reopen' },
      { kind: 'copy', text: 'x' },
      { kind: 'shown', id: 1, at: 0, total: 0 },
      { kind: 'reveal', location: { file: '/a.ts', line: 1, column: 1 } },
      { kind: 'request', channel: 1, message: { id: 1, method: 'overview', parameters: [] } },
      { kind: 'close', channel: 2 },
    ];
    expect(messages.filter(isViewMessage)).toEqual(messages);
  });

  it.each([
    null,
    'ready',
    { kind: 'run', program: 'rm' },
    { kind: 'copy', text: 7 },
    { kind: 'shown', id: 1, at: -1, total: 0 },
    { kind: 'reveal', location: { file: '/a.ts', line: 0, column: 1 } },
    { kind: 'reveal', location: { file: '', line: 1, column: 1 } },
    { kind: 'reveal', location: { file: '/a.ts', line: 1.5, column: 1 } },
    { kind: 'request', channel: 1, message: { id: 'x' } },
    { kind: 'request', channel: 0, message: { id: 1 } },
  ])('rejects %j', (message) => {
    expect(isViewMessage(message)).toBe(false);
  });

  it('property: never throws', async () => {
    await fc.assert(fc.property(fc.anything(), (message) => void isViewMessage(message)));
  });
});

describe('packNumbers and unpackNumbers', () => {
  it('property: preserve NaN and infinities in nested values', async () => {
    const value = fc
      .jsonValue()
      .chain((json) => fc.constantFrom(Number.NaN, Infinity, -Infinity, 1).map((odd) => ({ json, list: [odd, { odd }] })));
    await fc.assert(
      fc.property(value, (sent) => {
        expect(unpackNumbers(JSON.parse(JSON.stringify(packNumbers(sent))))).toEqual(sent);
      }),
    );
  });

  it('do not change typed arrays', () => {
    const values = new Float32Array([1, Number.NaN]);
    expect((packNumbers({ values }) as { values: Float32Array }).values).toBe(values);
  });
});
