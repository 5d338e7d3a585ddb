// Messages of every transport: compares those in a trace with those that the traced programs print.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { transportPrograms } from '../../support/transportPrograms.ts';
import { expectPrintedMessages } from '../support/printedMessages.ts';
import { record } from '../support/record.ts';
import { exportLines, programs } from '../support/runs.ts';
import { without } from '../support/variants.ts';

/** Further programs for transports that have another one. */
const soakOnly = byEffort(
  [
    'unixMany.mjs',
    'fetchBodies.mjs',
    'clusterSockets.mjs',
    'movedPorts.mjs',
    'ipc.mjs advanced',
    'tunnels.mjs',
    'workerStdio.mjs',
    'sharedServers.mjs',
    'loader.mjs',
    'clusterHttp.mjs',
    'transferredPorts.mjs',
    'unix.mjs',
    'handles.mjs',
    'tree.mjs',
    'workerMessages.mjs',
  ],
  [],
);

/** The programs of a group share a process, one after the other. */
const sharing = [
  'ports.mjs workers.mjs broadcast.mjs ipc.mjs udp.mjs',
  'tcp.mjs tls.mjs http2.mjs echoPipes.mjs',
  'http.mjs fetch.mjs webSocket.mjs',
];

/** Level `watch` records only the messages of ports, IPC channels and HTTP/1. */
const watchPrograms = ['ports.mjs ipc.mjs http.mjs', ...onlyThorough('ipc.mjs advanced')];
/** integration/programs/transports.test.ts has stdio.mjs. */
const alone = without(transportPrograms, [...soakOnly, 'stdio.mjs']).filter(
  (program) => !sharing.some((group) => group.split(' ').includes(program)),
);
const cases = [
  ...[...sharing, ...alone].map((program) => [program, 'full'] as const),
  ...watchPrograms.map((program) => [program, 'watch'] as const),
];

describe.each(nodes)('messages under Node $version', ({ path }) => {
  it.each(cases)('the trace of %s has exactly the messages that it prints, in order, at the %s level', (program, level) =>
    expectPrintedMessages(program, level, path),
  );

  it('an unmatched message has a reason', async () => {
    const traced = await record(['unmatched.mjs'], { node: path, cwd: `${programs}/transports` });
    const messages = exportLines(traced.trace).filter((line) => line.type === 'message');
    expect(messages.map((message) => `${message.transport} ${message.reason}`).sort()).toEqual([
      'broadcastChannel closed',
      'messagePort closed',
      'messagePort inFlight',
      'tcp peerNotTraced',
      'tcp peerNotTraced',
      'workerMessage closed',
      'workerMessage closed',
    ]);
  });

  it('a message from or to an untraced program has the address of that program', async () => {
    const traced = await record(['untracedPeers.mjs'], { node: path, cwd: `${programs}/transports` });
    const { pid, httpPort, echoPort } = JSON.parse(traced.stdout) as Readonly<Record<string, number>>;
    const messages = exportLines(traced.trace).filter((line) => line.type === 'message');
    expect(
      messages
        .map(({ send, transport, name, reason, peer }) => `${send === null ? 'from' : 'to'} ${peer}: ${transport} ${name || '-'} ${reason}`)
        .sort(),
    ).toEqual(
      [
        `from 127.0.0.1:${echoPort}: tcp - peerNotTraced`,
        `from 127.0.0.1:${httpPort}: http 200 for GET /item peerNotTraced`,
        `from stdout of process ${pid}: pipe - peerNotTraced`,
        `to 127.0.0.1:${echoPort}: tcp hello peerNotTraced`,
        `to 127.0.0.1:${httpPort}: http GET /item peerNotTraced`,
      ].sort(),
    );
  });
});
