// Marks for console lines, output, errors and signals, and spans for measures, garbage collections and stalls.

import { describe, expect, it } from 'vitest';
import { markKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import { withNodeOptions } from '../../support/nodeOptions.ts';
import { nodes } from '../../support/nodes.ts';
import { runsUnder, type TracedRun, testsInTurn } from './tracedProgram.ts';

function marks(run: TracedRun): string[] {
  return run.segments
    .flatMap((segment) => segment.lines)
    .filter((line) => line.name === 'mark')
    .map((line) => `${markKinds[Number(line.fields[0])]}: ${String(line.fields[1])}`);
}

interface Span {
  readonly kind: string;
  readonly startMs: number;
  readonly agoMs: number;
  readonly ms: number;
  readonly text: string;
}

function spans(run: TracedRun): readonly Span[] {
  return run.segments
    .flatMap((segment) => segment.lines)
    .filter((line) => line.name === 'span')
    .map(({ timeNs, fields }) => ({
      kind: spanKinds[Number(fields[0])],
      startMs: (timeNs! - Number(fields[1])) / 1e6,
      agoMs: Number(fields[1]) / 1e6,
      ms: Number(fields[2]) / 1e6,
      text: String(fields[3]),
    }));
}

/** Prints every call of its functions. */
const hostileErrors = `
  const log = (text) => () => console.log(text);
  Error.prepareStackTrace = (error) => 'formatted ' + error.message;
  const traps = Object.fromEntries(Object.getOwnPropertyNames(Reflect).map((name) => [name, (...args) => (console.log(name), Reflect[name](...args))]));
  const plain = new Error('plain');
  const all = [
    plain,
    new Proxy(new Error('proxy'), traps),
    Object.defineProperty(new Error('getter'), 'stack', { get: log('stack') }),
    Object.freeze(new Error('frozen')),
    Object.assign(new Error('huge'), { stack: '    at ('.repeat(1e6) + ':1:1)' }),
    new (class extends Error { static name = { toString: log('name') }; get name() { console.log('own name'); } })('class'),
    { message: 'x', get stack() { console.log('stack'); }, get constructor() { console.log('constructor'); } },
    Object.assign(new Error('list'), { stack: Object.assign([1], { flatMap: log('flatMap') }) }),
    null, Symbol('reason'), 'text',
  ];
  process.on('unhandledRejection', () => {});
  for (const error of all) Promise.reject(error);
  setTimeout(() => { plain.message = 'changed'; console.log(plain.stack); }, 5);`;

describe.each(nodes)('the tracer, under Node $version', ({ path }) => {
  const { runTraced } = runsUnder(path);
  const itInTurn = testsInTurn(path, { env: { NODE_OPTIONS: withNodeOptions('--expose-gc') }, contract: { origin: '0' } });

  describe('with marks', () => {
    itInTurn(
      'records each line of the console and the standard streams once',
      `
      console.log('one %s', 1); console.error('two'); process.stdout.write('thr'); process.stdout.write('ee\\nfour\\nfi');
      process.stderr.write(Buffer.from('six\\n')); console.log('x'.repeat(300)); process.stdout.write('ve\\n');`,
      (run) => {
        expect(marks(run)).toEqual([
          'console: one 1',
          'console: two',
          'stdout: three',
          'stdout: four',
          'stderr: six',
          `console: ${'x'.repeat(200)}`,
          'stdout: five',
        ]);
        expect(run.stdout).toBe(`one 1\nthree\nfour\nfi${'x'.repeat(300)}\nve\n`);
      },
    );

    it('keeps a `write` that the program has wrapped before it used stderr, and records its lines once', async () => {
      const run = await runTraced(`
      process.stdout.write('first\\n'); const { prototype } = require('node:net').Socket; const { write } = prototype;
      const own = (prototype.write = function (...args) { return write.apply(this, args); });
      process.stderr.write('second\\n'); process.stdout.write((prototype.write === own) + '\\n');`);
      expect(marks(run)).toEqual(['stdout: first', 'stderr: second', 'stdout: true']);
    });

    itInTurn(
      'records lines that are written to the file descriptors 1 and 2, as loggers do',
      `
      const fs = require('node:fs'); fs.writeSync(1, 'by text\\n'); fs.writeSync(2, Buffer.from('no by bytes\\n'), 3);
      fs.writevSync(1, [Buffer.from('in '), Buffer.from('parts\\n')]); fs.writeFileSync(2, 'as a file\\n'); fs.writeSync(1, 'aGV4Cg==', null, 'base64');
      fs.write(1, 'later\\n', () => fs.createWriteStream(null, { fd: 1, autoClose: false }).write('a stream\\n'));`,
      (run) => {
        expect(marks(run)).toEqual([
          'stdout: by text',
          'stderr: by bytes',
          'stdout: in parts',
          'stderr: as a file',
          'stdout: hex',
          'stdout: later',
          'stdout: a stream',
        ]);
        expect(run.stdout).toBe('by text\nin parts\nhex\nlater\na stream\n');
      },
    );

    it('records each line once when stdout is a file', async () => {
      const run = await runTraced(`
      const fs = require('node:fs'); const { spawnSync } = require('node:child_process'); const file = __dirname + '/out.txt';
      if (process.argv[2] === undefined) spawnSync(process.execPath, [__filename, 'child'], { stdio: ['ignore', fs.openSync(file, 'w'), 'inherit'] });
      else { console.log('console'); process.stdout.write('stream\\n'); process.stdout.cork(); process.stdout.write('corked\\n'); process.stdout.uncork(); fs.writeSync(1, 'descriptor\\n'); }`);
      expect(marks(run).filter((mark) => !mark.startsWith('fs.'))).toEqual([
        'console: console',
        'stdout: stream',
        'stdout: corked',
        'stdout: descriptor',
      ]);
    });

    itInTurn(
      'records performance.mark and performance.measure with their details',
      `
      performance.mark('a', { detail: { term: 4 } }); const s = performance.now(); while (performance.now() < s + 5);
      performance.mark('b'); performance.measure('from a to b', 'a', 'b'); performance.mark('big', { detail: 1n });`,
      (run) => {
        expect(marks(run)).toEqual(['performance.mark: a {"term":4}', 'performance.mark: b', 'performance.mark: big']);
        const measures = spans(run).filter((span) => span.kind !== 'gc' && span.kind !== 'stall');
        expect(measures).toHaveLength(1);
        const [measure] = measures;
        expect([measure.kind, measure.text]).toEqual(['performance.measure', 'from a to b']);
        expect(measure.ms).toBeGreaterThanOrEqual(5);
        expect(measure.agoMs).toBeGreaterThanOrEqual(measure.ms);
      },
    );

    itInTurn(
      'records uncaught exceptions, including those that the program handles, and unhandled rejections',
      `
      process.on('uncaughtException', () => {}); setTimeout(() => { throw new TypeError('first'); }, 1);
      process.once('uncaughtException', () => setTimeout(() => Promise.reject(new RangeError('second'))));`,
      (run) => {
        expect(marks(run)).toEqual(['uncaughtException: TypeError: first', 'unhandledRejection: RangeError: second']);
      },
    );

    itInTurn(
      'records an unhandled rejection for which the program has a listener, and calls the listener',
      "process.on('unhandledRejection', (e) => console.log('got', e.message)); Promise.reject(new RangeError('mine'))",
      (run) => {
        expect(marks(run)).toEqual(['unhandledRejection: RangeError: mine', 'console: got mine']);
        expect(run.code).toBe(0);
      },
    );

    itInTurn(
      'records a rejection once, however often the program has replaced and restored process.emit',
      `process.on('unhandledRejection', () => {});
        const replace = () => { const saved = process.emit; process.emit = function (...args) { return saved.apply(this, args); }; return saved; };
        for (let count = 0; count < 20_000; count++) process.emit = replace();
        replace();
        Promise.reject('first'); Promise.reject('second');`,
      (run) => {
        expect(run.code).toBe(0);
        expect(marks(run)).toEqual(['unhandledRejection: first', 'unhandledRejection: second']);
      },
    );

    it('records the name and message of a DOMException', async () => {
      const run = await runTraced("Promise.reject(new DOMException('too late', 'TimeoutError'))");
      expect(marks(run)).toEqual(['unhandledRejection: TimeoutError: too late']);
    });

    itInTurn('runs no code of the program to describe an error, and leaves its stack unformatted', hostileErrors, async (run, runPlain) => {
      const plain = await runPlain();
      expect(run.stdout).toBe(plain.stdout);
      expect(run.stdout).toContain('formatted changed\n');
      expect(marks(run).filter((mark) => !mark.startsWith('console'))).toEqual(
        [
          'Error: plain',
          'object: ',
          'Error: getter',
          'Error: frozen',
          'Error: huge',
          'Error: class',
          'object: x',
          'Error: list',
          'null',
          'Symbol(reason)',
          'text',
        ].map((text) => `unhandledRejection: ${text}`),
      );
    });

    if (process.platform !== 'win32')
      itInTurn(
        'records a signal for which the program has a listener',
        "process.on('SIGUSR2', () => clearInterval(i)); const i = setInterval(() => {}, 1e3); setTimeout(() => process.kill(process.pid, 'SIGUSR2'), 5)",
        (run) => {
          expect(marks(run)).toEqual(['signal: SIGUSR2']);
        },
      );
  });

  describe('with spans', () => {
    itInTurn(
      'records a stall for a callback that blocked the event loop, and for one whose microtasks did',
      `
      const ran = []; const now = () => Number(process.hrtime.bigint()) / 1e6;
      const busy = () => { const s = now(); while (now() < s + 70); ran.push([s, now()]); };
      setTimeout(busy, 1); setTimeout(() => { Promise.resolve().then(busy); }, 100); setTimeout(() => {}, 300);
      process.once('beforeExit', () => console.log(JSON.stringify(ran)));`,
      (run) => {
        const ran = JSON.parse(run.stdout) as readonly (readonly [from: number, to: number])[];
        // On a busy machine, there can be further stalls.
        const stalls = spans(run).filter((span) => span.kind === 'stall');
        const containing = ran.map(([from, to]) => stalls.filter(({ startMs, ms }) => startMs <= from && startMs + ms >= to - 0.1));
        expect(containing.map((all) => all.length)).toEqual([1, 1]);
        expect(containing[0]).not.toEqual(containing[1]);
      },
    );

    itInTurn('records no stall while the event loop is idle', 'setTimeout(() => { gc(); setTimeout(() => {}, 2500); }, 1)', (run) => {
      expect(spans(run).filter((span) => span.kind === 'stall' && span.ms > 2000)).toEqual([]);
    });

    itInTurn('records garbage collections', 'gc(); setTimeout(() => {}, 10)', (run) => {
      expect(spans(run).map((span) => [span.kind, span.text])).toContainEqual(['gc', 'major']);
    });
  });
});
