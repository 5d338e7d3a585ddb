// `check` with a recorded program: its formats and its exit code.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/cli/check/checkReport.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { lazily } from '../support/inTurn.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine } from '../support/runs.ts';

const failing = `
process.on('unhandledRejection', () => { process.exitCode = 13; });
async function lock() { await new Promise(() => {}); }
async function save() { await null; throw new TypeError('read-only <b>|'); }
async function both() { await lock(); }
void both();
void save();
`;

/** Records `source` and returns a function that runs `check` on its trace. */
async function record(source: string, takesHeapSnapshot = false) {
  const { cwd: folder, trace } = await recordSource('app.mjs', source, [], { takesHeapSnapshot });
  copyFileSync(trace, join(folder, 'a.ctrace'));
  return { folder, check: (...options: string[]) => runCliHere(folder, 'check', 'a.ctrace', ...options) };
}

const recordFailing = lazily(() => record(failing, true));

describe('check', () => {
  it('prints no error if the reader of its output has gone, and keeps its exit code', async () => {
    const { folder } = await recordFailing();
    const child = spawn(process.execPath, [commandLine, 'check', 'a.ctrace'], { cwd: folder });
    child.stdout.destroy();
    const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'close')]);
    expect({ stderr, code }).toEqual({ stderr: '', code: 1 });
  });

  it('predicts the saving for the line of --what-if, and rejects a line without waits', async () => {
    const { check } = await record(
      `import { setTimeout } from 'node:timers/promises';\nfor (let round = 0; round < 8; round++) await setTimeout(20);`,
    );
    expect((await check('--what-if', 'app.mjs:2')).stdout).toMatch(/If the 8 waits at app.mjs:2 were half as long, the run would end \d/);
    expect(await check('--what-if', 'app.mjs:1')).toMatchObject({ code: 2, stderr: expect.stringContaining('no wait ended at app.mjs:1') });
  });

  it('prints one JSON object whose evidence exists in the NDJSON export, and exits with 1 because of the error', async () => {
    const { folder, check } = await recordFailing();
    const { stdout, code } = await check('--json');
    // Only a busy machine gives the note.
    const { findings, cpuNote: _, ...report } = JSON.parse(stdout) as CheckReport;
    expect(code).toBe(1);
    expect(report).toEqual({
      failedRequests: [],
      meanwhile: [],
      left: [expect.objectContaining({ kind: 'wait', message: 'lock still waits. Nothing can settle its promise any more.' })],
      leftNotes: [],
      version: 1,
      verdict: 'failed',
      extent: 'checked',
      headline: 'Unhandled rejection in save: TypeError: read-only <b>|',
      outcome: expect.stringMatching(/^Exit code 13 after .*\.$/),
      time: expect.objectContaining({ of: 'run' }),
      criticalPath: expect.any(Array),
      whatIf: expect.any(Array),
      missing: [],
      next: { command: 'trace-concurrency run --variables app.mjs' },
    });
    expect(report.criticalPath[0]).toEqual({ what: 'started', kind: 'start', name: 'app.mjs', place: null, ns: expect.any(Number) });
    const file = join(folder, 'app.mjs');
    expect(findings).toEqual([
      {
        rule: 'unhandled-rejection',
        severity: 'error',
        message: 'Unhandled rejection in save: TypeError: read-only <b>|',
        place: { file, line: 4, column: 43 },
        related: [],
        count: 1,
        startNs: expect.any(Number),
        endNs: expect.any(Number),
        evidence: [expect.any(String), expect.any(String)],
        suggestion: 'Await the promise in a try block, or add a catch handler.',
      },
      {
        rule: 'never-settled',
        severity: 'warning',
        message: 'lock never settled: it was still waiting when the program ended.',
        place: { file, line: 3, column: 25 },
        related: [{ message: 'both is waiting for it here', place: { file, line: 5, column: 25 } }],
        count: 1,
        startNs: expect.any(Number),
        endNs: null,
        evidence: [expect.any(String)],
        suggestion: expect.any(String),
      },
    ]);
    await runCliHere(folder, 'export', 'a.ctrace', '--format', 'ndjson', '-o', 'a.ndjson');
    const rows = readFileSync(join(folder, 'a.ndjson'), 'utf8')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { type: string; id?: string });
    const types = findings.flatMap(({ evidence }) => evidence.map((id) => rows.find((row) => row.id === id)?.type));
    expect(types.slice(0, 3)).toEqual(['task', 'event', 'wait']);
    expect(types).not.toContain(undefined);
  });

  it('prints the properties that GitHub code scanning requires with --sarif', async () => {
    const { folder } = await recordFailing();
    // URIs are relative to the repository, not to the current folder.
    mkdirSync(join(folder, '.git'));
    mkdirSync(join(folder, 'packages'));
    const log = JSON.parse((await runCliHere(join(folder, 'packages'), 'check', '--sarif', join(folder, 'a.ctrace'))).stdout);
    expect(log).toMatchObject({ $schema: expect.stringContaining('sarif-2.1.0'), version: '2.1.0' });
    const { tool, results } = log.runs[0];
    const text = { text: expect.stringMatching(/./) };
    expect(tool.driver.name).toBe('Trace Concurrency');
    for (const rule of tool.driver.rules)
      expect(rule).toMatchObject({ id: expect.any(String), shortDescription: text, fullDescription: text, help: text });
    // A viewer would resolve a link against the repository of the program.
    expect(JSON.stringify(tool.driver.rules)).not.toMatch(/\]\([^)]*\.md/);
    for (const result of results) {
      expect(tool.driver.rules[result.ruleIndex].id).toBe(result.ruleId);
      expect(result).toMatchObject({
        message: text,
        locations: [
          {
            physicalLocation: {
              artifactLocation: { uri: 'app.mjs' },
              region: { startLine: expect.any(Number), endColumn: expect.any(Number) },
            },
          },
        ],
        partialFingerprints: {
          'finding/v1': expect.stringMatching(/^[\da-f]+:\d+$/),
        },
      });
    }
    const fingerprints = results.map((result: { partialFingerprints: object }) => JSON.stringify(result.partialFingerprints));
    expect(new Set(fingerprints).size).toBe(fingerprints.length);
  });

  it('lists the requests that failed, in each format for people', async () => {
    const { check } = await record(`import { createServer, get } from 'node:http';
const server = createServer((_, response) => response.writeHead(500).end()).listen(0, '127.0.0.1', () =>
  get({ port: server.address().port, host: '127.0.0.1', path: '/cart', agent: false }, (response) => response.resume().on('end', () => server.close())));`);
    expect(JSON.parse((await check('--json')).stdout).failedRequests).toEqual([{ route: 'GET /cart', status: 'HTTP 500', count: 1 }]);
    for (const format of [[], ['--markdown']])
      expect((await check(...format)).stdout).toContain('GET /cart responded with 500. No error is known');
  });

  it('prints a list with --markdown, in which names of the program are only text', async () => {
    const { check } = await recordFailing();
    const { stdout } = await check('--markdown');
    expect(stdout).toMatch(/^### app.mjs\n\nExit code 13 after /);
    expect(stdout).toContain(
      '- **error** unhandled-rejection `app.mjs:4`: Unhandled rejection in save: TypeError: read-only \\<b\\>\\| (evidence: ',
    );
    expect(stdout).toContain('\n  - Suggestion: Await the promise in a try block, or add a catch handler.\n');
  });

  it('prints the findings with their places as text, and exits with 0 without an error', async () => {
    const { check } = await recordFailing();
    const { stdout, stderr, code } = await check('--ignore', 'unhandled-rejection,event-loop-blocked');
    expect({ stderr, code }).toEqual({ stderr: '', code: 0 });
    expect(stdout).toMatch(/^warning: lock .*\n {2}at app\.mjs:3 \(never-settled\)\n/);
    expect(stdout).not.toContain('\n  Critical path\n');
    expect((await check('--ignore', 'never-settled')).stdout).toContain('\n  Critical path\n');
  });

  it('says in every format that a part of the trace is missing, and never that there are no findings', async () => {
    const { folder, check } = await record('async function work() { await null; }\nfor (let call = 0; call < 1000; call++) await work();');
    const path = join(folder, 'a.ctrace');
    truncateSync(path, Math.round(statSync(path).size / 2));
    const missing = expect.stringMatching(/^The trace is damaged\. Only the part before the damage was read: /);
    expect(JSON.parse((await check('--json')).stdout).missing[0]).toEqual(missing);
    expect(JSON.parse((await check('--sarif')).stdout).runs[0].invocations[0]).toMatchObject({
      executionSuccessful: true,
      toolExecutionNotifications: expect.arrayContaining([
        { level: 'warning', message: { text: expect.stringContaining('The trace is damaged.') } },
      ]),
    });
    for (const { stdout, code } of [await check(), await check('--markdown')]) {
      expect(code).toBe(4);
      expect(stdout).toMatch(/^Incomplete: /m);
      expect(stdout).not.toContain('No findings');
      expect(stdout).toContain('The trace is damaged.');
    }
  });

  it('reports a handled error as a warning with --to, and says in every format what was not checked', async () => {
    const { folder, check } = await record(`process.on('unhandledRejection', () => {}); Promise.reject(new Error('x'));`);
    const toMs = Math.floor(readRecordedRun(join(folder, 'a.ctrace')).manifest.ended!.atNs / 1e6) - 1;
    for (const format of [[], ['--json'], ['--sarif'], ['--markdown']]) {
      const { stdout, code } = await check('--to', `${toMs}ms`, ...format);
      expect(stdout).toContain('Unhandled rejection');
      expect.soft(code).toBe(0);
      expect(stdout).toMatch(/The part from .+ to .+ was not checked/);
    }
  });

  it('omits ignored rules from the headline and the exit code, and rejects unknown ones', async () => {
    const { check } = await recordFailing();
    const { stdout, code } = await check('--json', '--ignore', 'unhandled-rejection');
    expect([code, JSON.parse(stdout).headline]).toEqual([0, expect.stringMatching(/^lock /)]);
    expect(await check('--ignore', 'never-setled')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('did you mean never-settled?'),
    });
  });

  it('accepts only one format', async () => {
    const { stderr, code } = await runCliHere(makeFolder(), 'check', 'a.ctrace', '--json', '--sarif');
    expect({ stderr, code }).toEqual({
      stderr: 'trace-concurrency: check: expected one format, found --json --sarif (see "trace-concurrency check --help")\n',
      code: 2,
    });
  });
});

it('explain lists the rules, and describes one', async () => {
  expect((await runCliHere(makeFolder(), 'explain')).stdout).toMatch(/^test-failed +Which tests failed or hung\?$/m);
  const { stdout } = await runCliHere(makeFolder(), 'explain', 'deadlock');
  expect(stdout).toMatch(/^Wrong\n\n {2}\S.*^Corrected\n.*^ {2}\/\/ trace-concurrency-ignore deadlock$/ms);
  expect(stdout).toContain('(manual: trace-concurrency/docs/guides/hangs-and-leaks.md#locks)');
});
