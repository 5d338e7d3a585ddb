// Finds reads of an `AsyncLocalStorage` that got nothing, although their request had entered it.

import { spanCode, taskCode } from '../../../model/codes.ts';
import type { Observation } from '../../../model/facts/observations.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { lastSliceBy, resourceOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findAncestor } from '../../ancestors.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { observationsOf } from '../../observations.ts';
import type { Occurrence } from '../../races/accessFindings.ts';

type Use = Observation<'storeEntered' | 'storeEmpty'>;

/** O(observations × ancestors). */
export function* findEmptyReads(trace: Trace): Generator<Occurrence, void> {
  const uses = observationsOf(trace, 'storeEntered', 'storeEmpty').map((use) => ({ use, request: requestOf(trace, use) }));
  const known = uses.filter(({ request }) => request >= 0);
  for (const own of Map.groupBy(known, ({ use, request }) => `${request} ${use.storage}`).values()) {
    // Code that finds no store and then enters one has taken care of it.
    const last = own.findLastIndex(({ use }) => use.kind === 'storeEntered');
    if (last >= 0)
      yield* describeReads(
        trace,
        own[last].request,
        own[last].use,
        own.slice(last + 1).map(({ use }) => use),
      );
  }
}

function* describeReads(trace: Trace, request: SpanIndex, entry: Use, reads: readonly Use[]): Generator<Occurrence, void> {
  for (const use of reads.filter((each) => isResumedByConnection(trace, each, entry))) {
    const [name, route] = [nameOfSource(trace, use.source), trace.strings[trace.spans.name[request]]];
    yield {
      source: use.source,
      severity: 'warning',
      message: translatableText('The store of {0} is empty here, although the request {1} had set one.', name, route),
      suggestion: translatableText(
        'The events of a request run outside of its store: wrap their listener, or the next of a body parser, in AsyncResource.bind.',
      ),
      tasks: [use.task, entry.task],
      related: [[entry.source, translatableText('The request set the store here')]],
    };
  }
}

/** −1 unless records show it. */
function requestOf(trace: Trace, { task, timeNs }: Use): SpanIndex {
  const owner = ownerAt(trace, task, timeNs);
  return owner?.basis === 'recorded' && trace.spans.kind[owner.span] === spanCode.request ? owner.span : -1;
}

/**
 * Whether the read descends from a callback of the request's connection that began after the entry. Other code without the store is simply
 * outside of `run`, such as the rest of an outer middleware.
 */
function isResumedByConnection(trace: Trace, read: Use, entry: Use): boolean {
  const { tasks, slices } = trace;
  let atNs = read.timeNs;
  const older = findAncestor(trace, read.task, (task: TaskIndex) => {
    if (tasks.createdNs.at(task) <= entry.timeNs) return true;
    atNs = tasks.createdNs.at(task);
    return false;
  });
  if (older < 0 || tasks.kind[older] !== taskCode.io || resourceOf(trace, older) !== 'http request') return false;
  return slices.startNs.at(lastSliceBy(trace, older, atNs)) > entry.timeNs;
}
