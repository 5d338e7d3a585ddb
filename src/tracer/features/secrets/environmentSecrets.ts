// Keeps the secrets of the environment known while the program changes it, as dotenv does.
//
// Node.js reports no change of `process.env`, and reading all of it takes longer than recording a line. So it is read before a text while
// a budget lasts, and when the thread idles or ends. The launcher masks a new secret in the earlier records and in the other threads.

import { beforeMasking, learnSecrets, spellingsInVariable } from '../../../model/texts/secrets.ts';
import { guarded } from '../../base/guard.ts';
import { isProxy } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Feature } from '../../sources/feature.ts';
import { fingerprintsOf } from './fingerprintFile.ts';

const name = 'the secrets of the environment';
/** So many readings can follow each other, and the budget gains one in each interval. */
const maxReadings = 32;
const intervalNs = 100e6;

export const environmentSecrets: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const { recorder } = tracer;
    const ownEnvironment = process.env;
    /** When the budget is full again. */
    let fullAtNs = 0;
    let isBehind = false;

    const report = (secrets: readonly (readonly string[])[]): void => {
      for (const spellings of secrets) fingerprintsOf(tracer).addLate(recorder.records, spellings);
    };
    const learn = (variables: NodeJS.ProcessEnv): void => report(learnSecrets(variables));
    const read = (): void => {
      isBehind = false;
      const environment = dataProperty(process, 'env');
      learn(environment === ownEnvironment ? ownEnvironment : plainVariablesOf(environment));
    };
    const readWithinBudget = (): void => {
      const nowNs = recorder.clock.time;
      isBehind = fullAtNs - nowNs >= maxReadings * intervalNs;
      if (isBehind) return;
      fullAtNs = Math.max(fullAtNs, nowNs) + intervalNs;
      guarded(name, read);
    };

    if (tracer.contract.reportsSecrets)
      report(Object.entries(ownEnvironment).flatMap(([key, value = '']) => spellingsInVariable(key, value)));
    beforeMasking(readWithinBudget);
    return {
      afterActivity: () => void (isBehind && readWithinBudget()),
      beforeEnd: read,
      // This thread may print what a worker or a child process sends.
      workerCreated: (_worker, options) => learn(plainVariablesOf(dataProperty(options, 'env'))),
      childStarting: (pairs) => learn(Object.fromEntries(pairs.map(splitPair))),
    };
  },
};

function splitPair(pair: string): readonly [name: string, value: string] {
  const end = pair.indexOf('=');
  return [pair.slice(0, end), pair.slice(end + 1)];
}

/** For variables in an object of the program. Runs none of its code. */
function plainVariablesOf(environment: unknown): NodeJS.ProcessEnv {
  if (typeof environment !== 'object' || environment === null || isProxy(environment)) return {};
  return Object.fromEntries(Object.keys(environment).map((key) => [key, dataProperty(environment, key) as string | undefined]));
}
