// Compares the links of a trace with what a program of test/packages/brokers has printed: `order N` in a request, and `got N` in a handler.

import { readFileSync } from 'node:fs';
import { type Cause, causesOfActivity } from '../../src/analysis/attribution/handoffs.ts';
import { type Owner, ownerAt } from '../../src/analysis/attribution/owners.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { activityOutcomes } from '../../src/model/vocabulary.ts';

export interface Handled {
  readonly order: number;
  readonly activity: string;
  readonly outcome: string;
  /** Of the handler's own code. */
  readonly owner: Owner | null;
  /** `recorded` and `presumed` are right links. */
  readonly link: 'recorded' | 'presumed' | 'unknown' | 'wrong';
  readonly cause: Cause | undefined;
}

/** The owners of the code that has printed `word N`, with their numbers. */
export function printed(trace: Trace, word: string): readonly { readonly order: number; readonly owner: Owner | null }[] {
  const { events, strings } = trace;
  const line = new RegExp(`^${word} (\\d+)`);
  return Array.from(events.name).flatMap((name, event) => {
    const order = line.exec(strings[name] ?? '')?.[1];
    return order === undefined ? [] : [{ order: Number(order), owner: ownerAt(trace, events.task[event], events.timeNs.at(event)) }];
  });
}

export function scoreFlows(trace: Trace): readonly Handled[] {
  const orders = new Map(printed(trace, 'order').map(({ order, owner }) => [owner?.span, order]));
  const lines = printed(trace, 'got');
  const bySpan = Map.groupBy(lines, ({ owner }) => owner?.span);
  return lines.map(({ order, owner }) => {
    const span = owner?.span ?? -1;
    const causes = causesOfActivity(trace, span).filter((each) => each.owner !== null);
    const ofBatch = bySpan.get(owner?.span)!.map((each) => each.order);
    const isWrong = causes.some((each) => !ofBatch.includes(orders.get(each.owner!.span)!));
    const cause = causes.find((each) => orders.get(each.owner!.span) === order);
    const link = isWrong ? 'wrong' : (cause?.owner?.basis ?? 'unknown');
    return {
      order,
      activity: trace.strings[trace.spans.name[span]],
      outcome: activityOutcomes[trace.spans.outcome[span]],
      owner,
      link,
      cause,
    };
  });
}

/** The text of the line that a cause names as its send; empty if there is none. */
export function lineOfSend(trace: Trace, cause: Cause | undefined, file: string): string {
  const source = cause?.send?.fact.source ?? 0;
  return readFileSync(file, 'utf8').split('\n')[trace.sources.line[source] - 1] ?? '';
}
