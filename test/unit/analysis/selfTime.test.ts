// Self time of calls that are nested more than 255 levels deep.

import { describe, expect, it } from 'vitest';
import { selfTimes } from '../../../src/analysis/time/selfTime.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const deep = 300;

describe('selfTimes', () => {
  it('excludes the time of nested calls, at call depths above 255', () => {
    const names = Array.from({ length: deep }, (_, level) => `f${level}`);
    const enters = names.map((name) => `enter(${name})`.padEnd(20));
    const exits = names.toReversed().map((name) => `exit(${name})`.padEnd(20));
    const trace = traceFromText(`A: ${enters.join('')}${exits.join('')}exit`);
    const own = selfTimes(trace);
    const { tasks, strings } = trace;
    const byName = new Map(Array.from(tasks.name, (name, task) => [strings[name], own[task]]));
    const ownOf = (level: number): number | undefined => byName.get(`f${level}`);
    // Each ran 20 µs before it called the next, and 20 after that; the innermost 20 in all.
    expect(names.map((_, level) => ownOf(level))).toEqual(names.map((_, level) => (level === deep - 1 ? 20_000 : 40_000)));
  });
});
