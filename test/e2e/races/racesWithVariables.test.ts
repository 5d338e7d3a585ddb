// More recording makes no race worse: with `--variables`, the programs of the rule keep their warnings, and get no other.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findingsWithoutInputs } from '../../../src/analysis/rules/collectFindings.ts';
import { effectsOf } from '../../../src/analysis/steps/effects.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { corpus, corpusFolder } from '../../support/ruleCorpus.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const first = ['read-await-write/synchronized.ts', 'read-await-write/example.ts'];
/** Which process of `processes.ts` loses its update is chance. */
const others = corpus.filter(
  (program) => program.startsWith('read-await-write/') && !first.includes(program) && !program.includes('processes'),
);

function racesOf(trace) {
  const races = findingsWithoutInputs(trace).filter(({ rule, severity }) => rule === 'read-await-write' && severity !== 'information');
  return races.map(({ location, message }) => `${location.line} ${message.english}`).sort();
}

/** Each once, as `deposit reads at 7`. */
function markedStepsOf(trace) {
  const marked = effectsOf(trace).filter(({ isMarked }) => isMarked);
  return [...new Set(marked.map(({ task, kind, location }) => `${trace.strings[trace.tasks.name[task]]} ${kind}s at ${location?.line}`))];
}

async function compare(program) {
  const { trace: path } = await record(['--variables', join(corpusFolder, program)], { node: process.execPath, cwd: makeFolder() });
  const { trace } = loadTrace(path);
  const plain = storedTrace(program);
  expect(racesOf(trace)).toEqual(racesOf(plain));
  expect(markedStepsOf(trace)).toEqual(expect.arrayContaining(markedStepsOf(plain)));
}

it.each(first)('%s has the warnings and the marked steps of a plain run', compare);
it.each(others)('%s has the warnings and the marked steps of a plain run', compare);

/** Their rules ask whether anything was recorded between two steps. Values must not count. */
it.each(['context-lost/onPurpose.ts', 'pending-promises-grow/timeouts.ts'])(
  'the correct program %s gets no finding of its rule',
  async (program) => {
    const { trace: path } = await record(['--variables', join(corpusFolder, program)], { node: process.execPath, cwd: makeFolder() });
    expect(findingsWithoutInputs(loadTrace(path).trace).filter(({ rule }) => program.startsWith(`${rule}/`))).toEqual([]);
  },
);
