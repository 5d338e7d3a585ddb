// A program with `using` gets the answers of the same program with `try … finally`.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { nameOfTask } from '../../../src/analysis/waitGraph/describeWaits.ts';
import { locksOf } from '../../../src/analysis/waitGraph/lockUses.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { isTimed } from '../../support/anySpeed.ts';
import { type Form, programOf, scene } from '../../support/resourcePrograms.ts';
import { seed } from '../../support/seed.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

function findingsOf(trace: Trace): readonly string[] {
  return collectFindings(trace)
    .filter(({ rule }) => !isTimed(rule))
    .map(({ rule, severity, location, message }) => `${location?.line} ${severity} ${rule}: ${translateText(message)}`)
    .sort();
}

function waitsOf(trace: Trace): readonly string[] {
  const { waits, sources } = trace;
  const describeWait = (_: unknown, wait: number): string => {
    const awaited = waits.awaited[wait] < 0 ? 'no call' : nameOfTask(trace, waits.awaited[wait]);
    const state = Number.isNaN(waits.endNs.at(wait)) ? 'open' : 'ended';
    return `${nameOfTask(trace, waits.task[wait])} at ${sources.line[waits.source[wait]]} for ${awaited}: ${state}`;
  };
  return Array.from({ length: waits.count }, describeWait);
}

function usesOfLocks(trace: Trace): readonly (readonly string[])[] {
  return locksOf(trace).map(({ uses }) =>
    uses.map(({ source, kind, grantedNs, releasedNs }) =>
      [trace.sources.line[source], kind, ...[grantedNs, releasedNs].map(Number.isFinite)].join(),
    ),
  );
}

async function answersFor(name: string, source: string, options: readonly string[] = []) {
  const recorded = await recordSource(name, source, options);
  const { trace } = loadTrace(recorded.trace);
  const steps = await runCliHere(recorded.cwd, 'steps', recorded.trace);
  return {
    steps: steps.stdout,
    output: recorded.stdout + recorded.stderr,
    findings: findingsOf(trace),
    waits: waitsOf(trace),
    locks: usesOfLocks(trace),
  };
}

describe('random programs with locks and connections', () => {
  const sampled = fc.sample(scene, { seed, numRuns: 15 });

  it.each([
    ['app.mjs', '--level=full'],
    ['app.mts', '--variables'],
  ])('have the same output, steps, waits, locks and findings in both forms, as %s with %s', async (name, option) => {
    const answer = async (form: Form) => answersFor(name, programOf(await sampled, form), [option]);
    const [withUsing, withFinally] = await Promise.all([answer('using'), answer('finally')]);
    expect(withUsing).toEqual(withFinally);
    for (const rule of ['deadlock', 'never-settled', 'read-await-write']) expect(withUsing.findings.join()).toContain(` ${rule}: `);
  });
});

describe('a module with resources', () => {
  const source = `const turn = () => new Promise((resolve) => setImmediate(resolve));
    const open = () => ({ async read() { await turn(); }, async [Symbol.asyncDispose]() { await turn(); } });
    const mutex = () => ({ async lock() { return { [Symbol.dispose]() {} }; } });
    async function load() {
      await using file = open();
      return readTwice(file);
    }
    async function readTwice(file) { await file.read(); await file.read(); }
    async function lockAll(mutexes) {
      using stack = new DisposableStack();
      for (const each of mutexes) stack.use(await each.lock());
    }
    await using first = open(), none = null;
    await load();
    await lockAll([mutex(), mutex()]);`;

  it('ends after their disposal, releases each lock of a stack, and has a finding only for the call that outlives its resource', async () => {
    const { findings, waits, locks } = await answersFor('app.mjs', source, ['--level=full']);
    expect(findings).toEqual([expect.stringMatching(/^6 warning not-awaited: readTwice\(\) is returned without await, so using disposed/)]);
    expect(waits.filter((wait) => wait.endsWith('open'))).toEqual([]);
    expect(locks).toEqual([['11,direct,true,true'], ['11,direct,true,true']]);
  });
});
