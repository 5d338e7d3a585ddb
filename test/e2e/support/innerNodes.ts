// Simulates programs whose nodes share a process.

import type { Fault } from '../../../src/model/schedule/faults.ts';
import { translateText } from '../../../src/text/translate.ts';
import { printedBy, usualRules, withSession } from '../../support/simulatedRuns.ts';

type Options = Parameters<typeof withSession>[1];

export const ofInstances: Options = { checks: { fields: { instances: ['Peer', 'Shop'] } } };
export const count = (nth: number) => ({ event: 'send count', nth });
export const late: Fault = { kind: 'delay', when: count(2), ms: 200 };
export const pause: Fault = { kind: 'pause', when: count(2), who: 'receiver', ms: 200 };

export function simulate(command: string, faults: readonly Fault[], options = ofInstances, trace?: string) {
  return withSession(command.split(' '), options, async (session) => {
    const run = await session.run({ seed: 0, faults }, usualRules, { isExplained: true, trace });
    const story = session.tell(run, trace).map(({ text }) => translateText(text).replace(/^At \S+ m?s, /, ''));
    const doubts = session.cluster.limits.doubts.map((doubt) => translateText(doubt));
    return { printed: printedBy(run).trim().replaceAll('\n', ' '), story, doubts, run };
  });
}
