// `info` and `export` with missing, damaged or foreign files, and invalid command lines.

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { chunkKinds, containerHeaderBytes, containerMagic } from '../../../src/model/stored/container.ts';
import { encodeContainer, endChunk, manifestChunk } from '../../../src/model/stored/encodeContainer.ts';
import { testManifest } from '../../support/recordStream.ts';
import { byEffort, isThorough, onlyThorough } from '../../support/thorough.ts';
import { makeFolder, type ProcessResult, runCli } from '../../unit/cli/commandLine.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

const work = 'async function step(n) { await null; return n }\nfor (let i = 0; i < 4000; i++) await step(i);\nsetTimeout(() => {}, 30)';
let validTrace: Buffer;

beforeAll(async () => {
  validTrace = readFileSync((await recordSource('app.mjs', work)).trace);
});

/** Runs `info` and `export` on the same input: both must read it in the same way. */
async function runInfoAndExport(
  content: Buffer | string | null,
): Promise<{ readonly folder: string; readonly info: ProcessResult; readonly exported: ProcessResult }> {
  const folder = makeFolder();
  if (content !== null) writeFileSync(join(folder, 'x.ctrace'), content);
  const info = await runCliHere(folder, 'info', 'x.ctrace', '--json');
  const exported = await runCliHere(folder, 'export', 'x.ctrace', '--format', 'ndjson', '-o', 'out');
  return { folder, info, exported };
}

function damaged(edit: (bytes: Buffer) => void): Buffer {
  const copy = Buffer.from(validTrace);
  edit(copy);
  return copy;
}

describe('info and export, without a readable trace', () => {
  const emptyThreads = Array.from({ length: 1001 }, (_, thread) => ({
    kind: chunkKinds.frame,
    thread,
    records: 0,
    payload: new Uint8Array(),
  }));
  const cases: readonly [string, () => Buffer | string | null, number, RegExp][] = [
    ['a missing file', () => null, 2, /^trace-concurrency: x\.ctrace: cannot be read: no such file or folder \(ENOENT\)\n$/],
    ['an empty file', () => '', 3, /^trace-concurrency: x\.ctrace: byte 0: expected a trace, found an empty file\n$/],
    [
      'a file of another format',
      () => '<html>',
      3,
      /^trace-concurrency: x\.ctrace: byte 0: expected a trace \(.*\), found 3c 68 74 6d 6c 3e\n$/,
    ],
    [
      'a newer format version',
      () => damaged((bytes) => bytes.writeUInt16LE(9, containerMagic.length)),
      3,
      /^trace-concurrency: x\.ctrace: format 9; this build reads up to 8; open it with a newer trace-concurrency\n$/,
    ],
    [
      'too many threads',
      () => Buffer.from(encodeContainer([manifestChunk(testManifest), ...emptyThreads])),
      3,
      /^trace-concurrency: x\.ctrace: the trace has more than 1000 threads, the limit for a file of \d+ bytes; record fewer .* --keep\n$/,
    ],
    ['a damaged manifest', () => damaged((bytes) => bytes.fill(0, 40, 50)), 3, /^trace-concurrency: x\.ctrace: byte \d+: expected .*\n$/],
  ];

  it.each(cases)('print one line, exit with a code and write no file: %s', async (_, content, code, line) => {
    const { folder, info, exported } = await runInfoAndExport(content());
    for (const result of [info, exported]) {
      expect(result).toMatchObject({ stdout: '', code });
      expect(result.stderr).toMatch(line);
    }
    expect(readdirSync(folder).filter((name) => name !== 'x.ctrace')).toEqual([]);
  });
});

describe('info and export, with a damaged trace', () => {
  it.each<readonly [string, () => Buffer]>([
    ['truncated', () => validTrace.subarray(0, validTrace.length - 300)],
    ['damaged in the middle', () => damaged((bytes) => bytes.fill(0xff, bytes.length - 400, bytes.length - 390))],
    ...onlyThorough(['followed by other bytes', () => Buffer.concat([validTrace, Buffer.from('more')])]),
  ])('read a trace that is %s up to the damage, with a warning and exit code 0', async (_, content) => {
    const { folder, info, exported } = await runInfoAndExport(content());
    for (const result of [info, exported]) {
      expect(result.code).toBe(0);
      expect(result.stderr).toMatch(
        /^trace-concurrency: warning: x\.ctrace is damaged; only the part before the damage was read: byte \d+: expected .*, found .*\n$/,
      );
    }
    expect(JSON.parse(info.stdout)).toMatchObject({ counts: { processes: 1, threads: 1 } });
    expect(readFileSync(join(folder, 'out'), 'utf8')).toMatch(/^{"type":"trace".*}\n({.*}\n)+$/);
  });

  if (isThorough)
    it('print no stack trace, wherever the file is truncated', async () => {
      const folder = makeFolder();
      for (let part = 1; part < 12; part += byEffort(5, 1)) {
        writeFileSync(
          join(folder, 'x'),
          validTrace.subarray(0, containerHeaderBytes + Math.floor(((validTrace.length - containerHeaderBytes) * part) / 12)),
        );
        const { code, stderr } = await runCliHere(folder, 'info', 'x');
        expect(stderr).not.toContain('    at ');
        expect([0, 3]).toContain(code);
      }
    });
});

describe('export', () => {
  it('keeps the existing output file when it fails, and leaves no partial file', async () => {
    const folder = makeFolder({ 'x.ctrace': 'no trace', out: 'precious' });
    expect((await runCliHere(folder, 'export', 'x.ctrace', '--format', 'html', '-o', 'out')).code).toBe(3);
    expect([readFileSync(join(folder, 'out'), 'utf8'), readdirSync(folder).sort()]).toEqual(['precious', ['out', 'x.ctrace']]);
  });

  it('names the output path that it could not write', async () => {
    const folder = makeFolder();
    writeFileSync(join(folder, 'x.ctrace'), validTrace);
    mkdirSync(join(folder, 'taken'));
    for (const out of ['none/out', 'taken']) {
      const { stderr, code } = await runCliHere(folder, 'export', 'x.ctrace', '--format', 'ndjson', '-o', out);
      expect(code).toBe(2);
      expect(stderr).toMatch(new RegExp(`^trace-concurrency: ${out}: cannot be written: .* \\(E\\w+\\)\\n$`));
    }
    expect(readdirSync(folder).sort()).toEqual(['taken', 'x.ctrace']);
  });

  it('writes to stdout when the output is -', async () => {
    const folder = makeFolder();
    writeFileSync(join(folder, 'x.ctrace'), validTrace);
    const { stdout, code } = await runCli(folder, 'export', 'x.ctrace', '--format=ndjson', '-o', '-');
    expect(code).toBe(0);
    expect(stdout.trimEnd().split('\n').length).toBeGreaterThan(4000);
    expect(existsSync(join(folder, '-'))).toBe(false);
  });

  it('exports the requested part of a run', async () => {
    const folder = makeFolder();
    writeFileSync(join(folder, 'x.ctrace'), validTrace);
    await runCliHere(folder, 'export', 'x.ctrace', '--format', 'ndjson', '-o', 'out', '--to', '1ms');
    expect(JSON.parse(readFileSync(join(folder, 'out'), 'utf8').split('\n', 1)[0])).toMatchObject({
      type: 'trace',
      excerpt: { fromNs: 0, toNs: 1e6 },
    });
  });

  it('asks for a part of a run that does not fit into memory', async () => {
    const folder = makeFolder();
    const payload = new Uint8Array(10_000_001);
    const frame = { kind: chunkKinds.frame, thread: 0, records: payload.length, payload };
    writeFileSync(
      join(folder, 'x.ctrace'),
      encodeContainer([manifestChunk(testManifest), frame, endChunk({ threads: 1, frames: 1, cut: [] })]),
    );
    const { stderr, code } = await runCliHere(folder, 'export', 'x.ctrace', '--format', 'ndjson', '-o', 'out');
    expect([code, stderr]).toEqual([2, expect.stringContaining('at most 10,000,000 can be exported at a time; choose a time range')]);
    expect(readdirSync(folder)).toEqual(['x.ctrace']);
  });

  it('says that a part is after the end of the run', async () => {
    const folder = makeFolder({ 'a.ctrace': validTrace });
    const { stderr, code } = await runCliHere(folder, 'export', 'a.ctrace', '--format', 'ndjson', '-o', 'out', '--from', '60m');
    expect([code, stderr]).toEqual([
      0,
      expect.stringMatching(/^trace-concurrency: --from is after the end of the trace at [\d.]+\sm?s\n$/),
    ]);
  });

  it('reads the folder of a run that could not be packed', async () => {
    const folder = makeFolder({ 'app.mjs': `(await import("node:fs")).mkdirSync("b.ctrace")` });
    await runCliHere(folder, 'run', '--quiet', '--out', 'b.ctrace', 'app.mjs');
    const ofFolder = await runCliHere(folder, 'export', 'b.ctrace-run', '--format', 'ndjson', '-o', 'out');
    expect(ofFolder).toMatchObject({ code: 0, stderr: '' });
    expect(readFileSync(join(folder, 'out'), 'utf8').split('\n', 1)[0]).toContain('"ended":{"code":0,"signal":null}');
  });
});

describe('the command line', () => {
  it.each([
    [
      [],
      'expected a command: run, attach, info, check, flows, why, steps, history, explain, diff, explore, replay, export, import, merge, pull, pause, resume, look, save, find, templates, new, mcp, tool (see "trace-concurrency --help")',
    ],
    [['rnu'], 'unknown command "rnu"; did you mean run? (see "trace-concurrency --help")'],
    [['run'], 'run: expected a program to run, found nothing (see "trace-concurrency run --help")'],
    [['run', '--'], 'run: expected a command to run, found nothing (see "trace-concurrency run --help")'],
    [['run', '--qiet', 'a.ts'], 'run: unknown option --qiet; did you mean --quiet? (see "trace-concurrency run --help")'],
    [['run', '--level', 'all', 'a.ts'], 'run: unknown level "all", expected one of auto, full, watch (see "trace-concurrency run --help")'],
    [
      ['info'],
      'info: expected a .ctrace file or the folder of a run, found none in .trace-concurrency (see "trace-concurrency info --help")',
    ],
    [['info', 'a', 'b'], 'info: expected one trace, found 2: a b (see "trace-concurrency info --help")'],
    [
      ['export', 'a'],
      'export: expected a format: --format html|ndjson|svg|mermaid|otlp|chrome|cpuprofile|shiviz, or an output file such as -o timeline.html (see "trace-concurrency export --help")',
    ],
    [['export', 'a', '--format', 'htm'], 'export: unknown format "htm"; did you mean html? (see "trace-concurrency export --help")'],
    [
      ['export', 'a', '--format', 'html', '-o', 'b', '--from', '2m', '--to', '90s'],
      'export: expected --from to be before --to (see "trace-concurrency export --help")',
    ],
    [
      ['export', 'a', '--format', 'html'],
      'export: expected an output file: -o FILE, or -o - for stdout (see "trace-concurrency export --help")',
    ],
  ])('prints one line and exits with code 2 for the arguments %j', async (args, line) => {
    expect(await runCliHere(makeFolder(), ...args)).toEqual({ stdout: '', stderr: `trace-concurrency: ${line}\n`, code: 2, signal: null });
  });

  it('prints its help and that of each subcommand to stdout, in 80 columns', async () => {
    for (const args of [['--help'], ['run', '--out', 'x', '--help'], ['info', '--help'], ['export', '-h']]) {
      const { stdout, stderr, code } = await runCliHere(makeFolder(), ...args);
      expect([stderr, code]).toEqual(['', 0]);
      expect(stdout).toMatch(/^Usage: trace-concurrency /);
      for (const line of stdout.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
    }
  });

  it('prints no control characters, and none that change the writing direction, whatever a file is called', async () => {
    const name = 'a\u001b[2J\u009b2J\u202eb.ctrace';
    const folder = makeFolder({ 'app.mjs': '', [name]: validTrace.subarray(0, -9), [`${name}x`]: '<html>' });
    const starting = [
      ['run', '--out', `1${name}`, 'app.mjs'],
      ['run', '--json', '--out', `2${name}`, 'app.mjs'],
      ['run', '--out', `${name}x/y`, 'app.mjs'],
      ['run', '--', name],
    ];
    const reading = [
      ['info', name],
      ['info', name, '--json'],
      ['info', `${name}x`],
      ['export', name, '--format', name, '-o', 'x'],
      ['export', name, '--format', 'html', '-o', `none/${name}`],
      ['pause', name],
      [name],
    ];
    const results = [];
    for (const args of [...starting, ...reading]) results.push(await runCliHere(folder, ...args));
    const printed = results.map(({ stdout, stderr }) => stdout + stderr);
    expect(printed.filter((text) => !text.includes('b.ctrace'))).toEqual([]);
    expect(printed.filter((text) => /[^\P{Cc}\n]|\p{Bidi_Control}/u.test(text))).toEqual([]);
  });

  it('prints its version', async () => {
    expect((await runCliHere(makeFolder(), '--version')).stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
  });
});

it('new without arguments lists the templates', async () => {
  const [listed, asked] = await Promise.all(['templates', 'new'].map((name) => runCli(makeFolder(), name)));
  expect(listed.stdout).toMatch(/^raft +\S/m);
  expect(asked).toEqual(listed);
});
