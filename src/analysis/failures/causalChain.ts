// Follows an error back to the code that led to it: along its stack, which includes emitters, and then across timers, ticks and calls.

import { functionCodes } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findAncestor } from '../ancestors.ts';
import type { Finding } from '../findings/finding.ts';
import { functionName } from '../findings/rule.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

const maxPlaces = 8;

/** By the source where an error was created: the callers of the first error from there. */
export const callersOf: (trace: Trace) => ReadonlyMap<SourceIndex, readonly SourceIndex[]> = oncePerTrace((trace) => {
  const bySource = new Map<SourceIndex, SourceIndex[]>();
  let callers: SourceIndex[] = [];
  for (const { source, depth } of observationsOf(trace, 'errorFrame')) {
    if (depth === 0) callers = [];
    else if (callers.length < maxPlaces) callers.push(source);
    if (depth === 0 && !bySource.has(source)) bySource.set(source, callers);
  }
  return bySource;
});

/** The nearest cause first. `task`: where the error of the mark `event` comes from; −1 if unknown. Omits the lines in `named`. */
export function causalChain(
  trace: Trace,
  event: EventIndex,
  task: TaskIndex,
  named: readonly (SourceLocation | null)[],
): Finding['related'] {
  const { events, sources, strings, tasks } = trace;
  const chain: Finding['related'][number][] = [];
  const lines = new Set(named.map((location) => `${location?.file}:${location?.line}`));
  const add = (source: SourceIndex, message: TranslatableText): void => {
    const location = sourceLocation(trace, source);
    if (location === null || lines.has(`${location.file}:${location.line}`)) return;
    lines.add(`${location.file}:${location.line}`);
    chain.push({ location, message });
  };
  const callers = callersOf(trace).get(events.source[event]) ?? [];
  for (const caller of callers) add(caller, translatableText('Called from here'));
  findAncestor(trace, task, (at) => {
    const name = strings[tasks.name[at]];
    if (!functionCodes.has(tasks.kind[at])) add(tasks.source[at], translatableText('Scheduled here by {0}', name));
    else if (at !== task && !callers.some((caller) => strings[sources.name[caller]] === name))
      add(tasks.source[at], translatableText('Started by {0}', functionName(name)));
    return chain.length >= maxPlaces;
  });
  return chain.slice(0, maxPlaces);
}
