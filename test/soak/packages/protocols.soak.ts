// Traces the protocols of the packages in test/packages/protocols, also over TLS: their messages have useful names, and no content is recorded.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nameOrigins } from '../../../src/model/kinds/nameOrigins.ts';
import { recordedBytesOf } from '../../support/recordedBytes.ts';
import { attempt, commandLine, type SoakResult } from '../soak.ts';

const thrice = (...names: readonly string[]): readonly string[] => [...names, ...names, ...names];
const upgrade = ['GET /chat', '101 websocket for GET /chat'];
const languageServer = ['$/setTrace', 'textDocument/hover', 'result', 'missing', 'error'];

/** By program: the names of its messages, in any order. The content of each has the word `hunter`. */
const expected: Readonly<Record<string, readonly string[]>> = {
  socketIo: ['chat message', 'ack', 'upload', 'stored'],
  webSockets: [...upgrade, ...thrice('fromWs', 'fromWsReply'), ...upgrade, ...thrice('fromNode', 'fromNodeReply')],
  comlink: ['add', 'result', 'GET', 'result', 'fail', 'error', 'callBack', 'APPLY', 'result', 'result', 'RELEASE', 'result'],
  grpc: ['Get', 'Watch'].flatMap((method) => [method, `OK for ${method}`]),
  jsonRpc: [...languageServer, ...languageServer],
};

function check(program: string, args: readonly string[], names: readonly string[], file: string): void {
  const command = [commandLine, 'run', '--level', 'full', '-o', file, '--', process.execPath, program, ...args];
  const { status, stderr } = spawnSync(process.execPath, command, { encoding: 'utf8', timeout: 60_000 });
  assert.equal(status, 0, stderr);
  const { messages, strings } = loadTrace(file).trace;
  // The number of polls before the upgrade varies, and so do the packets of the handshake.
  const isHandshake = (row: number): boolean => nameOrigins[messages.origin[row]] === 'handshake';
  const found = Array.from(messages.name, (name) => strings[name]).filter(
    (name, row) => name !== '' && !isHandshake(row) && !strings[messages.route[row]].endsWith(' /socket.io/'),
  );
  assert.deepEqual(found.sort(), names.toSorted());
  assert.ok(!recordedBytesOf(file).includes('hunter'), 'The trace has content of a message.');
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const ensureTools = join(import.meta.dirname, '../../../scripts/installing/ensureTools.mjs');
  const tools = execFileSync(process.execPath, [ensureTools, 'protocols'], { encoding: 'utf8' });
  const folder = mkdtempSync(join(tmpdir(), 'protocols-soak-'));
  try {
    for (const [name, names] of Object.entries(expected)) {
      for (const args of name === 'comlink' ? [[]] : [[], ['tls']]) {
        const program = join(tools, 'programs', `${name}.mjs`);
        yield await attempt([name, ...args].join(' over '), async () => check(program, args, names, join(folder, 'run.ctrace')));
      }
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
