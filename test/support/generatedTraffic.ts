// Generates the plans for test/programs/nodes/traffic, and compares the logs of its nodes with the diagram of their run.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { type Arrangement, arrangeTrace } from '../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../src/layout/diagram/diagram.ts';
import { sliceDiagram } from '../../src/layout/diagram/sliceDiagram.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { unmatchedReasons } from '../../src/model/vocabulary.ts';

const ofRequests = ['http', 'fetch', 'http2'];
const ofThreads = ['worker', 'messagePort', 'broadcastChannel', 'workerMessage'];
const transports = ['tcp', 'unix', 'tls', 'udp', 'websocket', 'ipc', 'pipe', ...ofRequests, ...ofThreads];
const roles = ['host', 'guest'] as const;

/** So many seeds in a row have all transports. */
export const seedsForAll = 3;

interface Side {
  /** The types of the messages that it sends at once. */
  readonly bursts: readonly (readonly number[])[];
  /** Whether it responds to requests. */
  readonly answers: boolean;
  /** After so many sends and receives; 0 if it lives to the end. */
  readonly diesAfter: number;
}

export interface Pair extends Record<(typeof roles)[number], Side> {
  readonly transport: string;
  readonly hasWorker: boolean;
  readonly isNamed: boolean;
  readonly pauseMs: number;
}

const bursts = fc.array(fc.array(fc.nat(2), { minLength: 1, maxLength: 3 }), { minLength: 1, maxLength: 8, size: 'max' });
const choices = fc.record({
  host: bursts,
  guest: bursts,
  mute: fc.constantFrom('host', 'guest', 'none'),
  victim: fc.constantFrom('host', 'guest', 'none'),
  diesAfter: fc.integer({ min: 1, max: 8 }),
  isNamed: fc.constantFrom(true, true, false),
  pauseMs: fc.constantFrom(0, 10),
});

export async function generatePairs(seed: number): Promise<readonly Pair[]> {
  const own = transports.filter((_, at) => at % seedsForAll === seed % seedsForAll);
  const chosen = await fc.sample(choices, { seed, numRuns: own.length, plugins: [fc.unbiased()] });
  return chosen.map(({ mute, victim, diesAfter, isNamed, pauseMs, ...sent }, at) => {
    const transport = own[at];
    const hasRequests = ofRequests.includes(transport);
    const sideOf = (role: (typeof roles)[number]): Side => {
      const isMute = hasRequests ? role === 'host' : role === mute;
      // A stream joins the writes of a burst, and only names tell them apart.
      const all = isNamed ? sent[role] : sent[role].map((burst) => burst.slice(0, 1));
      return {
        bursts: isMute ? [] : all,
        answers: hasRequests && role === 'host' && mute !== 'host',
        diesAfter: role === victim ? diesAfter : 0,
      };
    };
    return { transport, hasWorker: ofThreads.includes(transport), isNamed, pauseMs, host: sideOf('host'), guest: sideOf('guest') };
  });
}

/** Returns the ways in which the diagram breaks the law, and how many messages it was tested on. */
export function judgeTraffic(trace: Trace, pairs: readonly Pair[], folder: string): { problems: string[]; sent: number } {
  const arrangement = arrangeTrace(trace, defaultDiagramOptions);
  const { graph, diagram } = arrangement;
  const problems = findUncounted(arrangement);
  let total = 0;
  for (const [at, pair] of pairs.entries()) {
    const logs = roles.map((role) => readFileSync(join(folder, `${at}-${role}.log`), 'utf8').split('\n'));
    const nodes = logs.map(([first]) =>
      graph.nodes.findIndex(({ threads }) =>
        threads.some((each) => first === `thread ${trace.threads[each].pid} ${trace.threads[each].threadId}`),
      ),
    );
    for (const [side, role] of roles.entries()) {
      const count = (log: number, start: string): number => logs[log].filter((line) => line.startsWith(start)).length;
      const fail = (text: string): number => problems.push(`${role} of pair ${at}, ${JSON.stringify(pair)}: ${text}`);
      // Bytes in a pipe that nothing answers are taken for output.
      const isStep = (name: number): boolean => graph.names[name].aside === undefined || (pair.transport === 'pipe' && !pair.isNamed);
      const own = [...graph.messages.from.keys()].filter(
        (each) => graph.messages.from[each] === nodes[side] && isStep(graph.messages.name[each]),
      );
      // If a node has died, replay can't always tell which datagrams or bytes of a pipe have arrived. It says so, and the arrow ends in "?".
      const mayBeAmbiguous = ['udp', 'pipe'].includes(pair.transport) && count(0, 'died') + count(1, 'died') > 0;
      const isAmbiguous = (each: number): boolean => unmatchedReasons[trace.messages.reason[graph.messages.row[each]]] === 'ambiguous';
      const isDelivered = (each: number): boolean => graph.messages.to[each] === nodes[1 - side] && graph.messages.receive[each] >= 0;
      const arrived = own.filter((each) => isDelivered(each) || (mayBeAmbiguous && isAmbiguous(each)));

      const [sent, got] = [Math.max(count(side, 'sent'), count(1 - side, 'got')), count(1 - side, 'got')];
      total += sent;
      if (own.length < sent) fail(`${sent} messages were sent, and the diagram has ${own.length}`);
      if (arrived.length < got) fail(`${got} messages have arrived, and ${arrived.length} arrows do`);
      for (const type of pair.isNamed ? ['propose', 'accept', 'commit'] : []) {
        const named = own.filter((each) => diagram.names[graph.messages.name[each]].text.endsWith(type)).length;
        const isWrong = named < count(side, `sent ${type}`) || (named > count(side, `tried ${type}`) && !pair[role].answers);
        if (isWrong)
          fail(`${count(side, `sent ${type}`)} of ${count(side, `tried ${type}`)} times ${type} was sent, and the diagram has ${named}`);
      }
    }
  }
  return { problems, sent: total };
}

/** Each message of the graph is an arrow, is counted in a fold, or is counted under a hidden name. */
function findUncounted(arrangement: Arrangement): string[] {
  const { arrows, folds } = sliceDiagram(arrangement, { fromX: -1e9, toX: 1e9 }, 1e6);
  const drawn = arrows.filter(
    ({ fromX, send, toX }) => !folds.some((fold) => fold.fromX < (send < 0 ? toX : fromX) && (send < 0 ? toX : fromX) < fold.toX),
  );
  const folded = folds.reduce((sum, { count }) => sum + count, 0);
  const hidden = arrangement.diagram.names.reduce((sum, { count, isHidden }) => sum + (isHidden ? count : 0), 0);
  const { count } = arrangement.graph.messages;
  return drawn.length + folded + hidden === count
    ? []
    : [`of ${count} messages, ${drawn.length} are drawn, ${folded} folded and ${hidden} hidden`];
}
