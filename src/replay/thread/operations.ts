// Replays in which request, job, test or other operation each operation of a thread has run.
//
// A request stands for the operations that its client has asked for. It fails if one of them does, and is named after them.

import { activityCode, spanCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { RecordedOperation } from '../../model/trace/attribution.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';
import type { Activities, ActivitySpan } from './activities.ts';

interface Started {
  readonly span: ActivitySpan;
  /** An id, because a slow request can get its record later. */
  readonly outer: number;
  readonly task: number;
  readonly isRequested: boolean;
}

interface Requested {
  /** Of those with a record. */
  readonly names: Set<number>;
  /** Includes those without a record. */
  count: number;
  hasFailed: boolean;
  /** The name that the request itself was recorded with; undefined while it has no record. */
  route: number | undefined;
}

/** The name of a batch lists this many of its operations. */
const maxNamed = 2;

export class Operations {
  readonly #activities: Activities;
  readonly #texts: TraceTexts;
  readonly #started = new Map<number, Started>();
  /** By the id of a request. */
  readonly #requested = new Map<number, Requested>();
  #next: Observation<'operationOpened'> | undefined;

  constructor(activities: Activities, texts: TraceTexts) {
    this.#activities = activities;
    this.#texts = texts;
  }

  announce(fact: Observation<'operationOpened'>): void {
    this.#next = fact;
  }

  /**
   * To be called after the start of an operation. `task`: the running one; −1 if its work is not followed.
   * @param findOuter - returns the id of the activity for which the running code works, if the tracer has not known it; otherwise 0
   * @returns whether it is a part of another activity
   */
  start(id: number, task: number, findOuter: () => number): boolean {
    const fact = this.#next;
    const span = this.#activities.spanOf(id);
    if (fact?.activity !== id || span === undefined || this.#started.has(id)) return false;
    // Ids grow, so a damaged trace can't make an operation a part of itself.
    const found = fact.outer || findOuter();
    const outer = found < id && !this.#hasEndedBefore(found, span) ? found : 0;
    this.#started.set(id, { span, outer, task, isRequested: fact.isRequested });
    if (outer === 0 || !fact.isRequested) return outer !== 0;

    const requested = entryOf(this.#requested, outer, () => ({ names: new Set<number>(), count: 0, hasFailed: false, route: undefined }));
    requested.names.add(span.name);
    requested.count = Math.max(requested.count + 1, fact.requested);
    this.#update(outer);
    return true;
  }

  /** To be called after each record that starts or ends an activity, with its name. */
  noteRecord(id: number, name: number): void {
    if (this.#started.size === 0) return;
    const own = this.#started.get(id);
    const requested = this.#requested.get(own?.outer ?? id);
    if (requested === undefined) return;
    if (own === undefined) requested.route = name;
    else requested.hasFailed ||= own.isRequested && own.span.activity.outcome === activityCode.failed;
    this.#update(own?.outer ?? id);
  }

  /** `spans`: by the ids of their activities. O(operations). */
  assemble(spans: ReadonlyMap<number, number>): readonly RecordedOperation[] {
    return Array.from(this.#started.values(), ({ span, outer, task, isRequested }) => {
      const route = isRequested ? this.#requested.get(outer)?.route : undefined;
      return { span: span.row.index!, outer: spans.get(outer) ?? -1, task, route: route ?? -1 };
    });
  }

  /** A timer that a request has started keeps its async context for ever. */
  #hasEndedBefore(id: number, { startNs }: ActivitySpan): boolean {
    return (this.#activities.spanOf(id)?.endNs ?? Number.NaN) < startNs;
  }

  /** `query list`, or `batch of query badge, query list`. The route of a batch, such as `GET /:id`, says nothing about it. */
  #nameOf({ names, count }: Requested): number {
    if (count === 1) return [...names][0];
    const sorted = Array.from(names, (name) => this.#texts.strings[name]).sort();
    const listed = sorted.length > maxNamed ? [...sorted.slice(0, maxNamed), '…'] : sorted;
    return this.#texts.intern(`batch of ${listed.join(', ')}`);
  }

  #update(id: number): void {
    const request = this.#activities.spanOf(id);
    if (request?.kind !== spanCode.request) return void (request && this.#requested.delete(id));
    const requested = this.#requested.get(id)!;
    requested.route ??= request.name;
    request.name = this.#nameOf(requested);
    if (requested.hasFailed && request.activity.outcome === activityCode.succeeded) request.activity.outcome = activityCode.failed;
  }
}
