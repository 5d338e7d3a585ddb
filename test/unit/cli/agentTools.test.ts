// The answers of the tools for coding agents, and their input checks.

import { expect, it } from 'vitest';
import { explainWait, listOpenWaits } from '../../../src/cli/tools/explainWait.ts';
import { findConcurrent } from '../../../src/cli/tools/findConcurrent.ts';
import { parseToolInput } from '../../../src/cli/tools/toolInput.ts';
import { evidenceId } from '../../../src/interchange/evidenceId.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { agentTools } from '../../../src/protocol/agentTools.ts';
import { eventAt, traceFromText } from '../../support/traceFromText.ts';

it.each([
  ['{}', 'command: expected a non-empty array of strings, found nothing'],
  ['{"command":"npm test"}', 'found "npm test"'],
  ['{"command":["a"],"timeoutSeconds":601}', 'expected an integer from 1 to 600'],
  ['{"constructor":1}', 'unknown parameter "constructor", expected command, cwd, timeoutSeconds'],
])('explains what is wrong with the input %s', (json, message) => {
  expect(() => parseToolInput('record', json)).toThrow(message);
});

it('offers no way to duplicate requests or jobs, which repeats real actions', () => {
  expect(JSON.stringify(agentTools)).not.toMatch(/duplicat/i);
  for (const key of ['duplicate', 'retry', 'allow'])
    expect(() => parseToolInput('explore', `{"command":["app.js"],"${key}":true}`)).toThrow(`unknown parameter "${key}"`);
});

it('lists only the events that are neither before nor after an event', () => {
  const trace = traceFromText(`
    A: spawn(B)                    recv(m) here send(n)
    B:          past send(m) early                      late recv(n) future`);
  const answer = findConcurrent(new TraceIndex(trace), evidenceId(trace, { kind: 'event', index: eventAt(trace, 'here') }));
  expect(answer).toContain('B: 2.');
  expect(answer.match(/(?<=mark )\w+/g)).toEqual(['here', 'late', 'early']);
});

it('lists the calls of the same thread that were suspended at an event', () => {
  const trace = traceFromText(
    'A: enter(done) await(done) resume(done) exit(done) enter(open) await(open) enter(f) await(f) enter(g) await(g)',
  );
  expect(findConcurrent(new TraceIndex(trace), 'f').match(/(?<=- w\d+: )\w+/g)).toEqual(['open']);
});

it('explains the longest wait of a function by its causes', () => {
  const trace = traceFromText('A: enter(f) await(f) resume(f) enter(g) await(g) await(f,g) resume(g) exit(g) settle(g) resume(f) exit(f)');
  expect(explainWait(new TraceIndex(trace), 'f')).toMatch(/^The longest of 2 waits.*\n.* for g .*\n\nCauses, the latest first:\n- /);
});

it('follows calls that wait for each other once', () => {
  const trace = traceFromText('A: enter(f) await(f) enter(g) await(g,f) resume(f) await(f,g) exit');
  expect(explainWait(new TraceIndex(trace), 'g')).toMatch(/It depends on:\n- w\d+: f .* for g .*$/);
});

it('a hanging Promise.all depends on each member that still waits, and then on what those await', () => {
  const members = 'enter(inner) await(inner) enter(first) await(first,inner) enter(done) exit(done) enter(last) await(last)';
  const trace = traceFromText(`A: ${members} enter(main) all(p,first,done,last) await(main,p) exit`);
  const [, blockers] = explainWait(new TraceIndex(trace), 'main').split('It depends on:');
  expect(blockers.match(/(?<=- w\d+: )\w+/g)).toEqual(['first', 'last', 'inner']);
});

it('lists one open wait for each line, and no wait that has ended', () => {
  const trace = traceFromText('A: enter(done) await(done) resume(done) exit(done) enter(f) await(f) enter(f) await(f) enter(g) await(g)');
  expect(listOpenWaits(new TraceIndex(trace)).match(/(?<=- w\d+: )\w+/g)).toEqual(['f', 'g']);
});
