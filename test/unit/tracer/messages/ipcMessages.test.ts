// Recognizing internal messages of Node on an IPC channel without parsing their payload.

import { serialize } from 'node:v8';
import { describe, expect, it } from 'vitest';
import { isNodeInternal } from '../../../../src/tracer/features/messages/ipcMessages.ts';

/** Encodes a message as Node does with `serialization: 'advanced'`: its length, followed by the structured clone. */
function advanced(message: unknown): Buffer {
  const clone = serialize(message);
  const length = Buffer.alloc(4);
  length.writeUInt32BE(clone.length);
  return Buffer.concat([length, clone]);
}

const writings: readonly (readonly [string, (message: unknown) => unknown])[] = [
  ['json', (message) => `${JSON.stringify(message)}\n`],
  ['advanced', advanced],
];

describe.each(writings)('isNodeInternal, for %s serialization', (_name, write) => {
  it.each([
    ['a message of the cluster module', { cmd: 'NODE_CLUSTER', act: 'online', seq: 1 }, true],
    ['an acknowledgement of a handle', { cmd: 'NODE_HANDLE_ACK' }, true],
    [
      'a handle that the cluster module sends',
      { cmd: 'NODE_HANDLE', type: 'net.Native', msg: { cmd: 'NODE_CLUSTER', act: 'newconn' } },
      true,
    ],
    ['a handle that the program sends', { cmd: 'NODE_HANDLE', type: 'net.Socket', msg: { cmd: 'greet' } }, false],
    ['a message of the program', { cmd: 'start', text: 'NODE_ENV' }, false],
    ['a string of the program', '{"cmd":"NODE_CLUSTER"}', false],
    ['null', null, false],
  ])('recognizes whether %s is internal', (_what, message, isOwn) => {
    expect(isNodeInternal(write(message))).toBe(isOwn);
  });
});
