// The outcome of a simulated run. The lines of each node stay together, so that their order among the nodes makes no other outcome.

import type { Ending } from '../../model/schedule/report.ts';
import { sumOf } from '../../model/sumOf.ts';
import { printedLines, type RunOutcome, type SeenOutcome } from '../outcomes.ts';
import { hasReportOfTests } from '../run.ts';
import { signatureOf } from './compareRuns.ts';
import type { ClusterRun } from './simulation.ts';
import { distinctNames, headlineOf, type NameOf } from './tellFailure.ts';

export function outcomeOfCluster(run: ClusterRun, nameInDiagram?: NameOf): RunOutcome {
  const { failure, outputs, nodes } = run;
  const nameOf = distinctNames(nodes, nameInDiagram);
  const thrower = failure?.kind === 'error' ? failure.node?.process : undefined;
  const output = [...outputs]
    .toSorted(([a], [b]) => a.id.localeCompare(b.id, 'en'))
    .flatMap(([node, text]) => printedLines(node === thrower ? withoutCrashReport(text) : text).map((line) => `${nameOf(node)} | ${line}`));
  return {
    output,
    ending: endingOf(run),
    error: failure && headlineOf(failure),
    signature: failure && signatureOf(run),
    hasTestReport: [...outputs.values()].some(hasReportOfTests),
  };
}

/**
 * With the names that the nodes have in the diagram.
 * @param hasInvariants - whether they say what matters. Runs that end in the same way are then one outcome, whatever they have printed
 */
export function listOutcomes(
  seen: readonly SeenOutcome<ClusterRun>[],
  nameOf: NameOf,
  hasInvariants: boolean,
): readonly SeenOutcome<ClusterRun>[] {
  const named = seen.map((each) => (each.run === null ? each : { ...each, output: outcomeOfCluster(each.run, nameOf).output }));
  if (!hasInvariants) return named;
  return [...Map.groupBy(named, ({ ending, error }) => `${ending} ${error}`).values()].map((equal) => ({
    ...equal[0]!,
    runs: sumOf(equal, ({ runs }) => runs),
    ...(equal.length > 1 && { otherOutputs: equal.length - 1 }),
  }));
}

/** The report has paths that differ from run to run. It starts with a place, the text of that line, and a caret below it. */
function withoutCrashReport(output: string): string {
  const start = [...output.matchAll(/^.+:\d+\n.*\n\s*\^/gm)].at(-1)?.index;
  return output.slice(0, start);
}

function endingOf({ failure }: ClusterRun): Ending {
  if (failure === null) return 'passed';
  if (failure.neverSettled !== undefined) return 'stuck';
  return failure.kind === 'hang' ? 'timeout' : 'failed';
}
