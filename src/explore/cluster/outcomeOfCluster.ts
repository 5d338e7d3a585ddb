// The outcome of a simulated run. The lines of each node stay together, so that their order among the nodes makes no other outcome.

import type { Ending } from '../../model/schedule/report.ts';
import { printedLines, type RunOutcome } from '../outcomes.ts';
import { signatureOf } from './compareRuns.ts';
import type { ClusterRun } from './simulation.ts';
import { distinctNames, headlineOf } from './tellFailure.ts';

export function outcomeOfCluster(run: ClusterRun): RunOutcome {
  const { failure, outputs, nodes } = run;
  const nameOf = distinctNames(nodes);
  // The output of a node with an uncaught error ends with the report of Node.js, whose paths differ from run to run.
  const thrower = failure?.kind === 'error' ? failure.node?.process : undefined;
  const output = [...outputs]
    .toSorted(([a], [b]) => a.id.localeCompare(b.id, 'en'))
    .flatMap(([node, text]) => printedLines(node === thrower ? '…' : text).map((line) => `${nameOf(node)} | ${line}`));
  return { output, ending: endingOf(run), error: failure && headlineOf(failure), signature: failure && signatureOf(run) };
}

function endingOf({ failure }: ClusterRun): Ending {
  if (failure === null) return 'passed';
  return failure.kind === 'hang' ? 'timeout' : 'failed';
}
