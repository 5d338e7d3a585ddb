// Finds the waits and findings in a trace of test/programs/synchronization by the comments at their lines.

import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { reasonCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { waitTargetPhrases } from '../../../src/viewmodel/detail/waitTarget.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { programs } from './runs.ts';

export const folder = `${programs}/synchronization`;
export const rows = (count: number) => Array.from({ length: count }, (_, row) => row);

export function readByComments(trace: Trace, file: string) {
  expect(checkTrace(trace)).toEqual([]);
  const { waits, sources, events, strings } = trace;
  const comments = ['', ...readFileSync(`${folder}/${file}`, 'utf8').split('\n')].map((line) => line.split('// ')[1]);
  const index = new TraceIndex(trace);
  const describeWait = (wait: number) => waitTargetPhrases(index, wait).reduce((all, { text }) => all + text, '');
  const isAt = (wait: number, comment: string) =>
    waits.reason[wait] === reasonCode.await && comments[sources.line[waits.source[wait]]] === comment;
  const errors = collectFindings(trace).filter(({ severity }) => severity === 'error');
  return {
    trace,
    comments,
    describeWait,
    errors: errors.map((each) => ({ ...each, at: comments[each.location.line], text: translateText(each.message) })),
    mark: (name: string) => rows(events.count).find((event) => strings[events.name[event]] === name) ?? expect.fail(`no mark ${name}`),
    target: (comment: string) => describeWait(rows(waits.count).find((wait) => isAt(wait, comment))),
  };
}
