// Descriptions of messages from the point of view of their sender and receiver.

import { describe, expect, it } from 'vitest';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { codeOf, transports } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { messagePhrase } from '../../../src/viewmodel/detail/messageLabel.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { traceFromText } from '../../support/traceFromText.ts';

describe('messagePhrase, for a message without a name', () => {
  it('names the thread on the other side', () => {
    const index = new TraceIndex(
      traceFromText(`
A: spawn(B)  send(m)
B:                    recv(m)
`),
    );
    expect([messagePhrase(index, 0, 'sender').text, messagePhrase(index, 0, 'receiver').text]).toEqual([
      'a message to B',
      'a message from A',
    ]);
  });

  it('names the process on the other side for a message between processes', () => {
    const ipc = codeOf(transports, 'ipc');
    const index = new TraceIndex(
      replay(testManifest, [
        segmentOf({ pid: 1, name: 'parent.ts' }, (records) => {
          records.endpoint(ipc, '2p');
          records.write(10, 1, 0, 4);
          records.end(90, 0, 0);
        }),
        segmentOf({ pid: 2, parentPid: 1, name: 'child.ts' }, (records) => {
          records.endpoint(ipc, '2c');
          records.read(20, 1, 0, 4);
          records.end(80, 0, 0);
        }),
      ]),
    );
    expect([messagePhrase(index, 0, 'sender').text, messagePhrase(index, 0, 'receiver').text]).toEqual([
      'a message to child.ts',
      'a message from parent.ts',
    ]);
  });

  it('names the transport when the other side is unknown', () => {
    const port = codeOf(transports, 'messagePort');
    const index = new TraceIndex(
      replay(testManifest, [
        segmentOf({}, (records) => {
          records.endpoint(port, '0.1a');
          records.send(10, 1, 4, []);
          records.end(90, 0, 0);
        }),
      ]),
    );
    expect(messagePhrase(index, 0, 'sender').text).toBe('a message over MessagePort');
  });
});
