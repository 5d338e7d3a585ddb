// Writes the records of a server whose clients are not traced.

import { observationKinds } from '../../src/model/facts/observations.ts';
import { claimKinds } from '../../src/model/kinds/claimKinds.ts';
import { activityOutcomes, codeOf, spanKinds } from '../../src/model/vocabulary.ts';
import { unknownAwaited } from '../../src/model/wire/records.ts';
import type { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { site } from './recordStream.ts';

export const ms = 1e6;

interface Served {
  readonly id: number;
  readonly atMs: number;
  readonly kind?: 'request' | 'test';
  readonly error?: string;
  readonly status?: number;
  /** The functions that its handler awaits one after another, each for this many milliseconds. */
  readonly calls?: readonly (readonly [name: (typeof functions)[number], ms: number])[];
}

/** Only calls have promises here, and task 1 is the top-level code. */
const promiseOf = (call: number): number => call - 1;
const functions = ['handle', 'itemsOf', 'rate'] as const;
const siteOf = (name: (typeof functions)[number]): number => 1 + 2 * functions.indexOf(name);

/** Call it before the first request. */
export function declareServer(records: RecordWriter): void {
  const sites = functions.flatMap((name) => [site('async function', name, siteOf(name)), site('await', name, siteOf(name) + 1)]);
  records.sourceFile('/app/app.ts', sites);
}

/** It is named `GET /ID` or `test ID`, and takes 1 ms more than its calls. */
export function serve(records: RecordWriter, { id, atMs, kind = 'request', error = '', status = 200, calls = [] }: Served): void {
  const name = kind === 'request' ? `GET /${id}` : `test ${id}`;
  let nowNs = atMs * ms;
  const enter = (callee: (typeof functions)[number]): number => {
    records.promise(0);
    records.enter(nowNs, siteOf(callee));
    return records.tasks;
  };
  records.activityStart(nowNs, id, codeOf(spanKinds, kind), name);
  const handler = enter('handle');
  records.observation(nowNs, codeOf(observationKinds, 'claim'), 0, [id, claimKinds.indexOf('context') + 1]);
  for (const [callee, waitMs] of calls) {
    const call = enter(callee);
    records.suspend(nowNs, call, siteOf(callee) + 1, unknownAwaited);
    records.suspend(nowNs, handler, siteOf('handle') + 1, promiseOf(call));
    records.turnEnd(nowNs);
    nowNs += waitMs * ms;
    records.resume(nowNs, call);
    records.exit(nowNs, call);
    records.settle(nowNs, promiseOf(call));
    records.resume(nowNs, handler);
  }
  nowNs += ms;
  records.exit(nowNs, handler);
  const outcome = codeOf(activityOutcomes, error === '' ? 'succeeded' : 'failed');
  records.activityEnd(nowNs, id, codeOf(spanKinds, kind), name, 0, outcome, error, kind === 'request' ? status : 0);
  records.turnEnd(nowNs);
}
