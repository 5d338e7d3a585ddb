// Lists the flags and numbers that the next run of a cluster could show. They are data, so only the user can choose them.

import { canChoose } from '../../model/contract/chosenFields.ts';
import type { LikelyValue } from '../../model/trace/likelyValues.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { opensInMessages } from './aboutMessages.ts';
import { graphOf } from './graphOf.ts';
import { sourceOfSpelled } from './parseState.ts';

/** Of each option. */
const maxOffered = 6;
/** More would not fit on an arrow. */
const maxLikely = 3;

/** Those of messages, and then those of nodes. An option that the run has had gets no offers. O(observations), plus the graph of nodes. */
export function findLikelyValues(trace: Trace): readonly LikelyValue[] {
  if (!opensInMessages(trace)) return [];
  const data = observationsOf(trace, 'messageData').filter(({ name }) => canChoose('valueFields', [name]));
  const numbers = namesByThreads(
    trace,
    data.filter(({ isFlag }) => !isFlag),
    1,
  );
  const flags = namesByThreads(
    trace,
    data.filter(({ isFlag }) => isFlag),
    1,
  );
  const ofNodes = findValuesOfNodes(trace, numbers);
  // A number that the nodes also keep, as a term or a clock, says the most. An answer is often a flag.
  const kept = numbers.filter((name) => ofNodes.some((each) => isLike(each.name, name)));
  const first = kept.length > 0 ? kept : numbers.slice(0, maxLikely - 1);
  const ranked = trace.header.valueFields?.length ? [] : [...new Set([...first, ...flags.slice(0, 1), ...numbers, ...flags])];
  const likelyCount = kept.length + flags.length === 0 ? maxLikely : Math.min(maxLikely, first.length + Math.min(1, flags.length));
  const ofMessages = ranked
    .slice(0, maxOffered)
    .map((name, at): LikelyValue => ({ option: 'message-fields', name, isLikely: at < likelyCount }));
  return [...ofMessages, ...ofNodes];
}

/** `--node-state` replaces the states that the source spells, so the band comes first. `sent`: the numbers in messages. */
function findValuesOfNodes(trace: Trace, sent: readonly string[]): readonly LikelyValue[] {
  if (trace.header.stateFields?.length) return [];
  const files = observationsOf(trace, 'changingData');
  const namesOf = (kind: 'flags' | 'counters'): readonly string[] => {
    const named = files.flatMap((file) => file[kind].split(',').map((name) => ({ name, task: file.task })));
    return namesByThreads(trace, named, 2).filter((name) => canChoose('stateFields', [name]));
  };
  const counters = namesOf('counters');
  const terms = counters.filter((name) => sent.some((field) => isLike(name, field))).slice(0, 1);
  const others = [...new Set([...terms, ...namesOf('flags'), ...counters])];
  if (others.length === 0) return [];
  const bands = graphOf(trace).states.flatMap((state) => (sourceOfSpelled(state) === undefined ? [] : Object.keys(state)));
  const band = [...new Set(bands)].filter((name) => canChoose('stateFields', [name])).slice(0, 1);
  const isLikely = (name: string): boolean => band.includes(name) || terms.includes(name);
  return [...new Set([...band, ...others])]
    .slice(0, maxOffered)
    .map((name) => ({ option: 'node-state', name, isLikely: isLikely(name), ...(band.includes(name) && { isBand: true }) }));
}

/** As `currentTerm` and `term` are. */
function isLike(variable: string, field: string): boolean {
  return variable.toLowerCase().endsWith(field.toLowerCase());
}

/** The names that at least `min` threads have, the most common first. */
function namesByThreads(trace: Trace, named: readonly { readonly name: string; readonly task: number }[], min: number): readonly string[] {
  return [...Map.groupBy(named, ({ name }) => name)]
    .map(([name, all]) => ({ name, threads: new Set(all.map(({ task }) => trace.tasks.thread[task])).size }))
    .filter(({ threads }) => threads >= min)
    .sort((a, b) => b.threads - a.threads)
    .map(({ name }) => name);
}
