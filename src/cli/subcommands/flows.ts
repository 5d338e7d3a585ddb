// `trace-concurrency flows`: follows each request, job or test through all that it has caused.

import { UsageError } from '../../host/options/usageError.ts';
import { startWorkOn } from '../../host/system/shortWork.ts';
import { loadTrace } from '../../host/traces/loadTrace.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { countOmitted } from '../../report/activityCounts.ts';
import { missingTexts } from '../../report/missing.ts';
import { traceArgument } from '../arguments/traceArgument.ts';
import { findFlows, jsonOfFlows } from '../flows/flowReport.ts';
import { describeNoFlows, flowList, flowTree } from '../flows/flowText.ts';
import type { Subcommand } from '../subcommand.ts';
import { commandOn } from '../summary/nextStep.ts';
import { indented, styleFor } from '../terminal/style.ts';
import { warnOfDamage, warnOfExcerpt } from '../terminal/warnings.ts';

const help = `Usage: trace-concurrency flows [TRACE] [--match TEXT] [--json]

Lists the flows of a trace: first those that failed or have not ended, then the
slowest. A flow is a request, job or test with all that it has caused, in any
process: its jobs with their time in the queue and their attempts, the handlers
of its messages and remote calls, and their commands. It also prints the tree of
the first flow.

  --match TEXT   Print the tree of each flow in which a name or a printed line
                 contains this text
  --json         Print one JSON object with the trees of all flows, or of all
                 that match
`;

/** Of the tree that follows the list. */
const maxFirstParts = 60;
/** Fewer writes are faster. */
const chunkLength = 1 << 16;

export const flowsSubcommand: Subcommand = {
  help,
  options: { match: 'value', json: 'flag' },
  async run({ positionals, flags, values }) {
    const match = values.get('match');
    if (match === '') throw new UsageError('--match: expected a part of a name or of a printed line, found nothing');
    const path = traceArgument(positionals);
    const { trace, damage } = loadTrace(path, (run) => startWorkOn(endOfRun(run, maxLoadedRecords)));
    warnOfDamage(path, damage);
    warnOfExcerpt(path, trace.header);
    const flows = findFlows(trace, match);
    const pieces = flags.has('json') ? jsonOfFlows(trace, flows) : textOf(trace, flows, match, path);
    for (const chunk of inChunks(pieces)) {
      // A reader such as `head` has seen enough.
      if (!process.stdout.writable) return;
      await new Promise((resolve) => process.stdout.write(chunk, resolve));
    }
  },
};

function* textOf(trace: Trace, flows: readonly SpanIndex[], match: string | undefined, path: string): Generator<string, void> {
  const style = styleFor(process.stdout);
  const block = (lines: readonly string[]): string => `${lines.join('\n')}\n`;
  if (flows.length === 0) yield block([describeNoFlows(trace, match)]);
  else if (match !== undefined)
    for (const [at, span] of flows.entries()) yield block([...(at > 0 ? [''] : []), ...flowTree(trace, span, style, match)]);
  else {
    yield block([...flowList(trace, flows, style), '', ...flowTree(trace, flows[0]!, style, '', maxFirstParts)]);
    if (flows.length > 1)
      yield block(['', style.colors.dim(`For the tree of another flow: ${commandOn(path, 'flows', '--match', 'TEXT')}`)]);
  }
  const missing = [...missingTexts(trace), describeOmitted(trace)].filter(Boolean).flatMap((text) => indented(`missing: ${text}`, style));
  if (missing.length > 0) yield block(['', ...missing]);
}

function* inChunks(pieces: Iterable<string>): Generator<string, void> {
  let chunk = '';
  for (const piece of pieces) {
    chunk += piece;
    if (chunk.length < chunkLength) continue;
    yield chunk;
    chunk = '';
  }
  yield chunk;
}

function describeOmitted(trace: Trace): string {
  const omitted = countOmitted(trace);
  return omitted === '' ? '' : `Under heavy load, ${omitted} were counted but not recorded, and have no flow.`;
}
