// What the description of a framework can record: operations, such as a query of GraphQL or the call of a tool.
//
// An operation is a part of the request, job or test in which it runs. So it has an async context of its own, and leaves theirs alone.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import type { Tracer } from '../../../sources/feature.ts';
import { createContext } from '../../../tasks/asyncResources.ts';
import { errorRecorderOf } from '../../errors/errorRecorder.ts';
import { linksOf } from '../../messages/links.ts';
import { namesOf } from '../../messages/names/naming.ts';
import { OmittedActivities } from '../../requests/requestBudget.ts';
import { ServedActivities } from '../../requests/servedActivities.ts';
import { Keys } from '../keys.ts';
import { Operation, type OperationContext, type OperationStart } from './operation.ts';

const notes = {
  sampled: 'Under load, the lanes of operations show only slow or failed ones, and samples of the others.',
  missing: 'Some slow or failed operations are missing from their lanes.',
};
/** Limits the checks of open operations to about 0.2% of the time. */
const intervalPerOperationNs = 50_000;

/** All frameworks of a thread share one. */
export class Operations {
  readonly #context: OperationContext;
  /** Separate limits keep the names that a client chooses from using up those of the server. */
  readonly #serverNames: Keys;
  readonly #clientNames: Keys;
  readonly #running = new SafeWeakMap<object, Operation>();
  #nextCheckNs = 0;

  constructor(tracer: Tracer) {
    const { recorder } = tracer;
    const spelling = namesOf(tracer)?.spelling;
    const omitted = new OmittedActivities(recorder, (counts) => recorder.observe('omittedOperations', 0, counts, true));
    this.#serverNames = new Keys(linksOf(tracer), 'operation', '', spelling && ((word) => spelling.spells(word, true)));
    this.#clientNames = new Keys(linksOf(tracer), 'operation', '', spelling && ((word) => spelling.userSpells(word)));
    this.#context = {
      recorder,
      served: new ServedActivities(recorder, omitted, notes),
      errors: errorRecorderOf(tracer),
      current: createContext<Operation | undefined>(),
      unrecorded: new Set(),
      tallies: new Map(),
    };
  }

  /** Whether the thread has received a request or a job. */
  get isInServer(): boolean {
    return this.#context.errors.isServer;
  }

  /** For a name that the server defines, such as that of a field or a procedure. It is masked like the name of a queue. */
  serverName(name: unknown): string {
    return this.#serverNames.nameOf(typeof name === 'string' ? name : '');
  }

  /** For a name that a client can invent. Undefined unless the user's code spells all of it. */
  clientName(name: unknown): string | undefined {
    return typeof name === 'string' && this.#clientNames.nameOf(name, true) === name ? name : undefined;
  }

  /** The framework is about to run an operation. `key`: under which {@link find} has it. */
  start(start: OperationStart, key?: object): Operation {
    const operation = new Operation(this.#context, start);
    if (key !== undefined) this.#running.set(key, operation);
    return operation;
  }

  /** The framework does not run an operation, because of the client's mistake. */
  refuse(start: OperationStart, error: unknown, code: string): void {
    const operation = this.start(start);
    operation.returned();
    operation.refuse(error, code);
  }

  find(key: object): Operation | undefined {
    return this.#running.get(key);
  }

  /** To be called shortly after the program has run. @returns whether to call it again even if the program is idle */
  checkOpen(isLast: boolean): boolean {
    const { recorder, served, unrecorded } = this.#context;
    served.omitted.record();
    if (unrecorded.size === 0) return false;
    recorder.clock.keepingReading(() => {
      const nowNs = recorder.now();
      if (nowNs < this.#nextCheckNs && !isLast) return;
      this.#nextCheckNs = nowNs + unrecorded.size * intervalPerOperationNs;
      for (const operation of unrecorded) operation.recordIfSlow(nowNs);
    });
    return unrecorded.size > 0;
  }
}
