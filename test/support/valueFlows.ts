// Questions about test/programs/values/flows.mjs, and the steps that `why` must answer with.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { runCliHere } from '../e2e/support/runCliHere.ts';
import { programs } from '../e2e/support/runs.ts';

export const flowsFolder = join(programs, 'values');
const lines = readFileSync(join(flowsFolder, 'flows.mjs'), 'utf8').split('\n');
export const lineOf = (name) => lines.findIndex((line) => line.endsWith(`s: ${name}`)) + 1;
export const at = (name) => `flows.mjs:${lineOf(name)}`;
export const step = (kind, name) => expect.objectContaining({ kind, place: expect.objectContaining({ line: lineOf(name) }) });

export async function askWhy(trace, ...args) {
  const { stdout, stderr } = await runCliHere(flowsFolder, 'why', trace, '--json', ...args);
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

/** A title, the line to ask about, the first step, and a part of its message. */
export const firstSteps = [
  [
    'a write that came only after the read',
    'saved',
    step('late', 'late'),
    "The value was read too early: only afterwards, save('a') ran saved = 1",
  ],
  ['a call that another one has overtaken', 'shown', step('overtaken', 'push'), `had started earlier, but waited at ${at('slow')}`],
  ['that hot code leaves the writer unknown', 'level', step('unknown', 'level'), `a later write at ${at('hot')} has no record`],
  [
    'that an equal argument of an indirect call is only presumed',
    'other',
    step('presumed', 'indirect'),
    'probably comes from the identical value',
  ],
  ['that the argument of a function that was handed out is only presumed', 'rate', step('presumed', 'unbound'), 'probably'],
  ['that an equal element of a list is only presumed', 'next', step('presumed', 'taken'), 'probably'],
  ['a later call that got the object and an equal value', 'width', step('presumed', 'again'), 'may have been changed by Reflect.set('],
  ['that code outside has changed a field', 'mode', step('outside', 'mode'), 'changed outside your code'],
];

/** A title, the line to ask about, and one of the steps. */
export const laterSteps = [
  ['the call that has changed the object of a package', 'page', step('presumed', 'effect')],
  ['the write before a spread', 'limit', step('write', 'chosen')],
  ['the write of a private field in its own class', 'secret', step('write', 'base')],
  ['the line that has resolved a member of Promise.all', 'member', step('computed', 'resolved')],
  ['the call that had the same key', 'stored', step('presumed', 'keyed')],
  ['an equal value that went into a stream', 'line', step('presumed', 'equal')],
  ['the line of the server that has answered node:http', 'statusCode', step('message', 'status')],
  ['the write with the same symbol, among those with its description', 'symbol', step('constant', 'own')],
  ['the write with the same symbol of Symbol.for', 'shared', step('constant', 'registered')],
];
