// Measures and narrates a failover, with and without fencing.

import { calmNetwork, faultScript, finalCrash } from '../faults.ts';
import { narrate } from '../narrate.ts';
import type { Experiment, Row } from '../runtime/driver.ts';
import { type Fault, type History, notesOf, type Scenario } from '../runtime/node.ts';
import { seedsFrom, storySeed } from '../runtime/seeds.ts';
import { simulate } from '../runtime/simulation.ts';
import { isViolated } from '../seeds.ts';
import { failoverIsBounded, leasesNeverOverlap, maxFailoverMs, neverTwoUnfencedPrimaries, noUpdateIsLost } from './laws.ts';
import { leaseService } from './leaseService.ts';
import { replica } from './primaryBackup.ts';
import { ids, leaseMs, type Message, type Note, names, type Role } from './protocol.ts';
import { fencedStorage, plainStorage } from './storage.ts';

const variants: Record<string, { storage: Role; isSafe: boolean }> = {
  'primary-backup': { storage: fencedStorage, isSafe: true },
  'no-fencing': { storage: plainStorage, isSafe: false },
};

/** Begins between a check of the lease and the write that relies on it. */
export const longPause: Fault = { kind: 'pause', nodes: [ids.replicaA], fromMs: 135, untilMs: 528 };

export default function scenario(name: string, seed: number, faults: readonly Fault[], untilMs: number, loss = 0): Scenario<Message, Note> {
  const roles = [leaseService, replica, replica, variants[name].storage];
  const program: Role = (node) => roles[node.id](node);
  return { seed, names, program, network: { ...calmNetwork, loss }, faults, untilMs, describe, statusAfter };
}

const describe = (note: Note) => textsOf(note).mark;
const statusAfter = (note: Note) => textsOf(note).status;

function textsOf(note: Note): { mark?: string; sentence?: string; status?: string } {
  const epoch = `epoch ${note.epoch}`;
  const count = 'count' in note && note.count;
  return {
    lease: {},
    newEpoch: {
      mark: `grants ${epoch}`,
      status: epoch,
      sentence: `finds the lease ${note.epoch === 1 ? 'free' : 'expired'}, and grants it with ${epoch}`,
    },
    read: { sentence: `returns the count ${count} to the holder of ${epoch}` },
    primary: { mark: `primary of ${epoch}`, sentence: `is now the primary of ${epoch}`, status: 'primary' },
    prepares: { mark: `lease is valid: prepares ${count}`, sentence: `checks that its lease is valid, and prepares to write ${count}` },
    sends: { mark: `sends ${count}, ${epoch}`, sentence: `sends the write of ${count} with ${epoch}` },
    write: { mark: `stores ${count}, ${epoch}`, sentence: `stores ${count}`, status: `count ${count}` },
    fenced: { mark: `fences ${epoch}`, sentence: `refuses the write: it has seen a newer epoch, so ${epoch} is fenced` },
    stepsDown: { mark: 'steps down', sentence: 'learns that it was replaced, and becomes the backup', status: 'backup' },
  }[note.kind];
}

function withManyFaults(name: string, seed: number): Parameters<typeof scenario> {
  const faults = faultScript(seed, ['pause', 'pause', 'crash', 'partition'], [ids.replicaA, ids.replicaB, ids.storage], 2500);
  return [name, seed, faults, 3000, 0.05];
}

function withOneCrash(name: string, seed: number): Parameters<typeof scenario> {
  return [name, seed, [finalCrash(seed, ids.replicaA, 50)], 600];
}

function checkSafety(name: string, history: History<unknown, Note>, seed: number): void {
  leasesNeverOverlap(history, seed);
  if (variants[name].isSafe) for (const law of [neverTwoUnfencedPrimaries, noUpdateIsLost]) law(history, seed);
}

function hasTwoPrimaries(name: string, seed: number): boolean {
  const history = simulate(scenario(...withManyFaults(name, seed)));
  checkSafety(name, history, seed);
  return isViolated(() => neverTwoUnfencedPrimaries(history, seed));
}

export function lessonOf(history: History<unknown, Note>, seed: number): string {
  if (isViolated(() => noUpdateIsLost(history, seed))) return 'The count went backward: a lease alone does not stop a paused primary.';
  if (isViolated(() => neverTwoUnfencedPrimaries(history, seed))) return 'The storage served a primary that had been replaced.';
  if (!notesOf(history).some(({ kind }) => kind === 'fenced')) return 'No request of a replaced primary came late enough to need a fence.';
  const [primary, backup] = seed === storySeed ? ['A', 'B'] : ['the old primary', 'the backup'];
  return `The lease let ${backup} take over. The fence kept ${primary} from undoing the work of ${backup}.`;
}

function measure(name: string, seeds: readonly number[]): Row[] {
  const times = seeds.map((seed) => failoverIsBounded(simulate(scenario(...withOneCrash(name, seed))), seed));
  return [
    {
      quantity: `runs with two unfenced primaries, of ${seeds.length}`,
      measured: seeds.filter((seed) => hasTwoPrimaries(name, seed)).length,
      expected: variants[name].isSafe ? '0' : '> 0',
    },
    {
      quantity: 'longest failover, ms',
      measured: Math.round(Math.max(...times)),
      expected: `≤ lease + interval + 3 delays = ${maxFailoverMs}`,
    },
  ];
}

export const failover = Object.keys(variants).map(
  (name): Experiment => ({
    name,
    topic: 'failover',
    measure: (seed) => measure(name, seedsFrom(seed, 40)),
    async narrate(seed) {
      const introduction = `Two replicas share a counter. Only the holder of a lease may increment it, and a lease lasts ${leaseMs} ms.`;
      const explain = (note: Note) => textsOf(note).sentence;
      const args = seed === storySeed ? [name, seed, [longPause], 549] : withManyFaults(name, seed);
      const history = await narrate<Note>(
        introduction,
        { moduleUrl: import.meta.url, args },
        (run) => checkSafety(name, run, seed),
        explain,
      );
      console.log(`\n${lessonOf(history, seed)}`);
      if (seed === storySeed) return;
      const source = { moduleUrl: import.meta.url, args: withOneCrash(name, seed) };
      await narrate<Note>('Now the only fault is a crash of the primary.', source, (run) => failoverIsBounded(run, seed), explain);
    },
  }),
);
