// Findings: which function each one names, how they are grouped, and what is not reported.

import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/analysis/findings/finding.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import type { RunManifest } from '../../../src/model/contract/launch.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, markKinds, spanKinds, taskKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { translateText } from '../../../src/text/translate.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const normalExit = { atNs: 2e9, code: 0, signal: null };
const stopped = { atNs: 2e9, code: null, signal: 'SIGTERM' };
/** Formats a finding as `rule name:line ×count`. */
const findingToText = ({ rule, name, location, count }: Finding): string => `${rule} ${name}:${location?.line ?? '?'} ×${count}`;
const listFindings = (trace: Trace): readonly string[] => collectFindings(trace).map(findingToText);

describe('findUnsettled', () => {
  it('names the line where a function waits, and groups its calls that wait at the same line', () => {
    const trace = traceFromText('A: enter(f) await(f) resume(f) exit(f) enter(f) await(f) enter(f) await(f) exit', normalExit);
    const [finding] = collectFindings(trace);
    expect(findingToText(finding)).toBe('never-settled f:2 ×2');
    expect(finding.severity).toBe('warning');
    const { tasks, waits } = trace;
    const waiting = finding.evidence.map(({ kind, index }) => [kind, waits.task[index], Number.isNaN(waits.endNs.at(index))]);
    expect(waiting).toEqual([...Array(tasks.count).keys()].filter((task) => tasks.outcome[task] === 0).map((task) => ['wait', task, true]));
  });

  it('reports nothing before the run has ended', () => {
    expect(listFindings(traceFromText('A: enter(f) await(f) exit'))).toEqual([]);
  });

  it('reports the last function of a chain of waits, and lists the functions that wait for it as related', () => {
    const trace = traceFromText('A: enter(f) enter(g) await(g) await(f,g) exit', normalExit);
    const [finding, ...others] = collectFindings(trace);
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      rule: 'never-settled',
      name: 'g',
      related: [{ message: translatableText('{0} is waiting for it here', 'f'), location: { line: 2 } }],
    });
  });

  it('reports a cycle of waiting functions only once', () => {
    const trace = traceFromText('A: enter(f) await(f) enter(g) await(g,f) resume(f) await(f,g) exit', normalExit);
    expect(listFindings(trace)).toHaveLength(1);
  });

  it('reports only the error of a thread that ended with it, not its pending tasks', () => {
    const dying = segmentOf({}, (records) => {
      records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
      records.promise(0);
      records.enter(1000, 1);
      records.suspend(2000, 2, 2, 0);
      records.mark(3000, codeOf(markKinds, 'uncaughtException'), 'Error: disk full');
      records.end(3000, 1, 0);
    });
    expect(listFindings(replay({ ...testManifest, ended: { ...normalExit, code: 1 } }, [dying]))).toEqual([
      'uncaught-exception top-level code:? ×1',
    ]);
  });

  it('reports only long waits when the program was stopped by a signal', () => {
    const trace = (waitsSinceNs: number, ended: RunManifest['ended'] = stopped): Trace => {
      const cut = segmentOf({}, (records) => {
        records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
        records.promise(0);
        records.enter(1000, 1);
        records.suspend(waitsSinceNs, 2, 2, 0);
      });
      return replay({ ...testManifest, ended }, [cut]);
    };
    expect(listFindings(trace(0.5e9))).toEqual(['never-settled f:2 ×1']);
    const [finding] = collectFindings(trace(0.5e9));
    expect(finding).toMatchObject({ severity: 'information', suggestion: null });
    expect(translateText(finding.message)).toBe('f had been waiting for 1.50 s when the program was stopped.');
    expect(listFindings(trace(1.5e9))).toEqual([]);
    const [crashed] = collectFindings(trace(0.5e9, { ...stopped, signal: 'SIGSEGV' }));
    expect(translateText(crashed.message)).toBe('f had been waiting for 1.50 s when the program failed.');
  });
});

describe('collectFindings, for an unhandled rejection', () => {
  it('names the function that threw, with its task and the event as evidence', () => {
    const trace = traceFromText('A: enter(f) await(f) resume(f) throw(f) unhandled exit');
    const [finding] = collectFindings(trace);
    expect(finding).toMatchObject({
      rule: 'unhandled-rejection',
      severity: 'error',
      message: translatableText('Unhandled rejection in {0}: {1}', 'f', 'Error: boom'),
      name: 'f',
      location: { line: 2 },
    });
    expect(finding.evidence.map(({ kind }) => kind)).toEqual(['task', 'event']);
  });

  it('names the function that threw first, and lists the function whose promise was not handled as related', () => {
    const trace = traceFromText('A: enter(f) enter(g) await(g) await(f,g) resume(g) throw(g) resume(f) throw(f) unhandled exit');
    expect(collectFindings(trace)[0]).toMatchObject({ name: 'g', related: [{ location: { line: 1 } }] });
  });

  it('does not name a function whose rejection another function awaited', () => {
    const trace = traceFromText(
      'A: enter(f) enter(g) await(g) await(f,g) resume(g) throw(g) resume(f) exit(f) enter(h) await(h) resume(h) throw(h) unhandled exit',
    );
    expect(listFindings(trace)).toEqual(['unhandled-rejection h:22 ×1']);
  });

  it('assigns unhandled rejections to functions in the order of their rejections', () => {
    const trace = traceFromText(
      'A: enter(f) await(f) enter(g) await(g) resume(g) throw(g) resume(f) throw(f) unhandled unhandled unhandled exit',
    );
    expect(listFindings(trace)).toEqual(['unhandled-rejection g:12 ×1', 'unhandled-rejection f:2 ×1', 'unhandled-rejection :? ×1']);
  });

  it('does not name a function that rejected in an earlier turn of the event loop', () => {
    const trace = replay(testManifest, [
      segmentOf({}, (records) => {
        records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
        records.promise(0);
        records.enter(1000, 1);
        records.throwing(2);
        records.exit(2000, 2);
        records.settle(2000, 1);
        records.string('Timeout');
        records.asyncInit(3000, 5, 1, 0);
        records.asyncBefore(4000, 5);
        records.asyncAfter(5000, 5);
        records.mark(6000, codeOf(markKinds, 'unhandledRejection'), 'Error: unknown origin');
      }),
    ]);
    expect(trace.tasks.kind).toContain(codeOf(taskKinds, 'timer'));
    expect(listFindings(trace)).toEqual(['unhandled-rejection :? ×1']);
  });
});

describe('collectFindings, for an uncaught exception', () => {
  it('names the task that was running', () => {
    const trace = replay(testManifest, [
      segmentOf({}, (records) => {
        records.sourceFile('/app/app.ts', [site('async function', 'f', 7)]);
        records.promise(0);
        records.enter(1000, 1);
        records.mark(2000, codeOf(markKinds, 'uncaughtException'), 'TypeError: x');
      }),
    ]);
    expect(listFindings(trace)).toEqual(['uncaught-exception f:7 ×1']);
  });
});

describe('collectFindings, for stalls', () => {
  const stall = codeOf(spanKinds, 'stall');

  it('groups stalls by function, with the longest stall first', () => {
    const trace = replay(testManifest, [
      segmentOf({}, (records) => {
        records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('await', 'f', 2)]);
        records.promise(0);
        records.enter(1e6, 1);
        records.suspend(60e6, 2, 2, 0);
        records.span(61e6, stall, 60e6, 59e6, '');
        records.resume(100e6, 2);
        records.exit(400e6, 2);
        records.span(401e6, stall, 301e6, 300e6, '');
      }),
    ]);
    const [finding] = collectFindings(trace);
    expect(findingToText(finding)).toBe('event-loop-blocked f:1 ×2');
    expect(finding.severity).toBe('warning');
    expect(translateText(finding.message)).toBe('f blocked the event loop 2 times, for up to 300 ms (359 ms in total).');
    expect(finding.evidence.map(({ index }) => trace.spans.startNs.at(index))).toEqual([100e6, 1e6]);

    const afterCpuWait = (ns: number) => collectFindings({ ...trace, spans: { ...trace.spans, waitedNs: Float64Array.of(0, ns) } })[0];
    expect(afterCpuWait(140e6).severity).toBe('information');
    expect(translateText(afterCpuWait(140e6).message)).toBe(
      'f blocked the event loop 2 times, for up to 300 ms (359 ms in total). Its thread waited for a CPU for 140 ms of that time.',
    );
    // The longer stall was mostly a wait for a CPU.
    expect(translateText(afterCpuWait(200e6).message)).toBe('f blocked the event loop for 59.0 ms.');
  });

  it('counts a stall that several calls of the function share', () => {
    const trace = replay(testManifest, [
      segmentOf({}, (records) => {
        records.sourceFile('/app/app.ts', [site('async function', 'f', 1), site('call', 'f', 2)]);
        for (const [call, startNs] of [100e6, 1000e6, 1300e6, 1600e6].entries()) {
          records.promise(0);
          records.enter(startNs, 1);
          records.exit(startNs + 300e6, call + 2);
          if (call === 1 || call === 2) continue;
          const [endNs, ns] = [startNs + 300e6, call === 0 ? 300e6 : 900e6];
          records.span(endNs, stall, ns, ns, '');
          records.observation(endNs, observationTypes.stallFrame.code, 2, [endNs - ns]);
        }
      }),
    ]);
    expect(collectFindings(trace).map(({ message }) => translateText(message))).toEqual([
      'f blocked the event loop 2 times, for up to 900 ms (1.20 s in total).',
    ]);
  });
});

describe('findingId', () => {
  it('is unique, and does not change while a live trace grows', () => {
    const drawing = 'A: enter(f) await(f) resume(f) throw(f) unhandled enter(g) await(g) resume(g) throw(g) unhandled exit';
    const all = collectFindings(traceFromText(drawing)).map(({ id }) => id);
    const first = collectFindings(traceFromText(drawing.slice(0, drawing.indexOf(' enter(g)')))).map(({ id }) => id);
    expect(all).toHaveLength(2);
    expect(new Set(all).size).toBe(2);
    expect(all[0]).toBe(first[0]);
  });
});
