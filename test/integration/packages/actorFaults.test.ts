// Faults for the mailboxes of the actor libraries in test/packages/libraries.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Fault } from '../../../src/model/schedule/faults.ts';
import { count, simulate } from '../../e2e/support/innerNodes.ts';

const cwd = join(import.meta.dirname, '../../packages/libraries');
const late: Fault = { kind: 'delay', when: count(1), ms: 200 };
const presumption = expect.stringContaining('between actors: count');

function simulateActors(library: string, fault: Fault, argument = '', instance = 'Actor') {
  const checks = { fields: { instances: [instance] }, included: [`node_modules/${library}`] };
  return simulate(`programs/actors/${library}.cjs ${argument}`, [fault], { cwd, checks, isInPlace: true });
}

it.each(
  ['nact', 'xstate'].flatMap((library): [string, Fault, string][] => [
    [library, late, '3 later 1 2'],
    [library, { ...late, kind: 'lose' }, '2 3 later'],
    [library, { ...late, kind: 'repeat' }, '1 1 2 3 later'],
    [library, { ...late, kind: 'partition', who: 'sender' }, '3 later 1 2'],
    [library, { ...late, kind: 'pause', who: 'receiver' }, 'later 1 2 3'],
  ]),
)('a message to an actor of %s gets the fault %j', async (library, fault, expected) => {
  const { printed, doubts, run } = await simulateActors(library, fault);
  expect(fault.kind === 'lose' || fault.kind === 'repeat' ? printed.split(' ').sort().join(' ') : printed).toBe(expected);
  expect({ doubts, failure: run.failure }).toEqual({ doubts: [presumption], failure: null });
});

it('a late message to an actor that has stopped is no failure', async () => {
  expect(await simulateActors('nact', late, 'stop', 'spawnStateless')).toMatchObject({ printed: '3 later', run: { failure: null } });
});
