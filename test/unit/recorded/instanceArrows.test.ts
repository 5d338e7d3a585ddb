// The arrows between instances, as the NDJSON export has them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { exportLinesOf, makeFolder } from '../../e2e/support/runs.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';

async function exportOf(file, ...options) {
  const lines = exportLinesOf(await storedRun({ files: programFiles('instances', file), args: [...options, file] }), 'node', 'message');
  const nameOf = (node) => lines.find(({ type, id }) => type === 'node' && id === node)?.name ?? '?';
  const messages = lines.filter(({ type }) => type === 'message');
  return { messages, arrows: messages.map(({ from, to, name, way }) => `${nameOf(from)} -> ${nameOf(to)}: ${name} (${way})`) };
}

const calls = () => exportOf('calls.ts', '--instances', 'Voter,Caller,Store,Actor,Member,Ledger', '--message-fields', 'term,result');

it('each call, reply and queued object is an arrow, with the way that it took', async () => {
  expect((await calls()).arrows).toEqual([
    'Voter 1 -> Voter 2: vote (call)',
    'Voter 2 -> Voter 1: vote reply (result)',
    'Voter 1 -> Voter 2: vote (call)',
    'Caller 1 -> Caller 2: ask (scheduled)',
    'Caller 1 -> Caller 3: ask (scheduled)',
    'Caller 2 -> Caller 1: ask reply (result)',
    'Caller 3 -> Caller 1: ask reply (result)',
    'Caller 1 -> Caller 2: ask (scheduled)',
    'east -> Store (2nd): read (call)',
    'Store (2nd) -> east: read reply (scheduled)',
    'Actor 2 -> Actor 1: Pong (taken)',
    'Member 1 -> Member 2: Announcement (call)',
    'Ledger 7 -> Ledger 8: offer (call)',
    'Ledger 7 -> Ledger 9: offer (call)',
    'Ledger 7 -> Ledger 8: audit (queued)',
  ]);
});

it.each(['ndjson', 'mermaid', 'svg', 'shiviz', 'chrome', 'otlp'])('the export as %s says that the arrows are presumed', async (format) => {
  const trace = await storedRun({
    files: programFiles('instances', 'transports.mjs'),
    args: ['--instances', 'Valve,Tap,Seat', 'transports.mjs'],
  });
  const cwd = makeFolder();
  await runCliHere(cwd, 'export', trace, '--format', format, '-o', 'exported');
  expect(readFileSync(join(cwd, 'exported'), 'utf8')).toMatch(/presumed/i);
});

it('a call and its reply have the chosen values', async () => {
  expect((await calls()).messages.slice(0, 2)).toMatchObject([
    { isReply: false, values: { term: 1 }, reason: 'none' },
    { isReply: true, values: { result: true }, reason: 'none' },
  ]);
});

it('a message keeps its sender through a stream or a transport, and one with an uncertain sender has no send', async () => {
  const { arrows, messages } = await exportOf('transports.mjs', '--instances', 'Valve,Tap,Seat');
  expect(arrows).toEqual([
    'Valve 2 -> Valve 1: _write (queued)',
    'Valve 3 -> Valve 1: _write (taken)',
    'Tap 2 -> Tap 1: data (queued)',
    '? -> Tap 1: data (queued)',
    '? -> Tap 1: data (queued)',
    'Seat 1 -> Seat 1: propose (queued)',
    'Seat 1 -> Seat 2: propose (queued)',
  ]);
  expect(messages[3]).toMatchObject({ from: null, send: null, receive: expect.any(String), reason: 'ambiguous' });
});
