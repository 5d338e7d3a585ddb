// Ways in which a thread can end, compared with Node without the tracer.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { without } from '../support/variants.ts';
import { runsUnder, type TracedRun } from './tracedProgram.ts';

// Every program writes or marks `last` immediately before it ends.
const exits: Readonly<Record<string, { readonly code: string; readonly ends?: number }>> = {
  'runs out of work': { code: "console.log('last')", ends: 0 },
  'calls process.exit': { code: "console.log('last'); process.exit(7)", ends: 7 },
  'sets process.exitCode': { code: "process.exitCode = 5; console.log('last')", ends: 5 },
  'sets process.exitCode in an exit listener': {
    code: "process.on('exit', () => { process.exitCode = 6; console.log('last'); })",
    ends: 6,
  },
  'calls process.reallyExit': { code: "console.log('last'); process.reallyExit(8)", ends: 8 },
  throws: { code: "console.log('last'); throw new Error('x')", ends: 1 },
  'throws later': { code: "setTimeout(() => { console.log('last'); null.x; }, 1)", ends: 1 },
  'leaves a rejection unhandled': { code: "console.log('last'); Promise.reject(new Error('x'))", ends: 1 },
  'throws in an exit listener': { code: "process.on('exit', () => { console.log('last'); throw new Error('x'); })", ends: 7 },
  aborts: { code: "console.log('last'); process.abort()" },
  'kills itself': { code: "console.log('last'); process.kill(process.pid, 'SIGKILL')" },
  'kills itself with SIGTERM': { code: "console.log('last'); process.kill(process.pid)" },
  'replaces process.emit, as signal-exit does': {
    code: "const emit = process.emit; process.emit = function (...a) { if (a[0] === 'exit') { const r = emit.apply(this, a); console.log('last'); return r; } return emit.apply(this, a); };",
    ends: 0,
  },
  'exits from a worker': {
    code: "new (require('worker_threads').Worker)(\"performance.mark('last'); process.exit(3)\", { eval: true })",
    ends: 3,
  },
  'throws in a worker': {
    code: "new (require('worker_threads').Worker)(\"performance.mark('last'); throw new Error('x')\", { eval: true }).on('error', () => {})",
    ends: 1,
  },
  'lets a worker run out of work': {
    code: "new (require('worker_threads').Worker)(\"performance.mark('last')\", { eval: true })",
    ends: 0,
  },
};

function lastRecords(run: TracedRun): { readonly last: boolean; readonly ends: unknown } {
  const lines = run.segments.at(-1)!.lines;
  const end = lines.at(-1)!;
  const last = lines.some((line) => line.name === 'mark' && line.fields[1] === 'last');
  return { last, ends: end.name === 'end' ? end.fields[0] : undefined };
}

/** Removes paths, versions, positions in `node:events`, and the frame that Node adds while async hooks are enabled. */
function normalizeStack(text: string): string {
  return text
    .replaceAll(/.*callbackTrampoline.*\n/g, '')
    .replaceAll(/node:events:\d+:\d+/g, '')
    .replaceAll(/\S*tracer-run-\w+\/?/g, '')
    .replaceAll(/Node\.js v.*/g, '');
}

/** Further examples of what the other cases check. */
const soakOnly = byEffort(['sets process.exitCode', 'throws later', 'kills itself with SIGTERM', 'lets a worker run out of work'], []);

describe.each(nodes)('the tracer, under Node $version', ({ path }) => {
  const { runPlain, runTraced } = runsUnder(path);

  describe('at the end of a thread', () => {
    for (const [name, { code, ends }] of without(Object.entries(exits), soakOnly)) {
      it.concurrent(`records everything when a program ${name}`, async () => {
        const traced = await runTraced(code);
        // Only Node.js knows how it prints an error and reports a kill.
        const isKnown = ends !== undefined && !code.includes('Error') && !code.includes('null.x');
        const known = name.includes('worker') ? { code: 0, stdout: '' } : { code: ends, stdout: 'last\n' };
        const plain = isKnown ? { ...known, signal: null, stderr: '' } : await runPlain(code);
        expect([traced.code, traced.signal, traced.stdout]).toEqual([plain.code, plain.signal, plain.stdout]);
        if (!name.includes('abort')) expect(normalizeStack(traced.stderr)).toBe(normalizeStack(plain.stderr));
        expect(lastRecords(traced)).toEqual({ last: true, ends });
      });
    }

    it('has written all records older than 20 ms when the program is killed', async () => {
      const run = await runTraced(
        // With a single timer, a pause of the process could make it due together with the flush timer.
        `performance.mark('old'); const after = (next) => () => setTimeout(next, 25);
        after(after(after(() => require('child_process').spawnSync('kill', ['-9', String(process.pid)]))))();`,
      );
      expect(run.signal).toBe('SIGKILL');
      expect(run.segments[0].lines.some((line) => line.name === 'mark' && line.fields[1] === 'old')).toBe(true);
    });

    it('does not disturb the program when the run folder is missing', async () => {
      const run = await runTraced("console.log('fine')", { contract: { folder: '/nonexistent/folder' } });
      expect([run.code, run.stdout, run.stderr, run.segments]).toEqual([0, 'fine\n', '', []]);
    });
  });
});
