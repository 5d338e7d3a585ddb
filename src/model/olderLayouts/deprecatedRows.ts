// Presents an observation as the rows of format 1, whose `object`, `value` and `name` the NDJSON export still has.

import { type Observation, observationTypes } from '../facts/observations.ts';
import { accessKinds, contextSteps } from '../kinds/accessKinds.ts';
import { handleKinds } from '../kinds/handleKinds.ts';
import type { SourceIndex } from '../trace/indexes.ts';

interface DeprecatedRow {
  readonly kind: string;
  readonly source: SourceIndex;
  readonly object: number;
  readonly value: number;
  readonly name: string;
}

/** The last row has the kind of the observation. */
export function deprecatedRowsOf(each: Observation): readonly DeprecatedRow[] {
  const row = (object = 0, value = 0, name = ''): DeprecatedRow => ({ kind: each.kind, source: each.source, object, value, name });
  const part = (kind: string, source: SourceIndex, ns = 0): DeprecatedRow => ({
    ...row(Math.floor(ns / 2 ** 32), Math.round(ns) % 2 ** 32),
    kind,
    source,
  });
  switch (each.kind) {
    case 'ignoredPromise':
      return [row(each.alternatives, each.newer)];
    case 'secondAccess': {
      const other = each.otherNs === 0 ? [] : [part('otherWrite', each.otherSource, each.otherNs)];
      return [part('firstAccess', each.firstSource, each.firstNs), ...other, row(0, accessKinds.indexOf(each.access))];
    }
    case 'missingContext':
    case 'foreignContext':
      return [row(0, contextSteps.indexOf(each.step))];
    case 'stallFrame':
      return [row(Math.floor(each.stallNs / 1e6), 0, each.callee)];
    case 'errorFrame':
      return [row(0, each.depth)];
    case 'handleCreated':
    case 'handlesOpen':
    case 'handlesReleased':
      return [row(each.group, handleKinds.indexOf(each.handle), 'remotePort' in each ? each.remotePort : '')];
    case 'connectionClosed':
    case 'connectionFailed':
      return [row(each.serverPort * 2 ** 16 + each.clientPort, 0, 'errorCode' in each ? each.errorCode : '')];
    case 'secondAnswer':
      return [part('firstAnswer', each.firstSource), row()];
    case 'lateListener':
      return [part('unheardEvent', each.emitSource), row()];
    case 'unansweredRequest':
      return [row(each.obstacle, each.receivedNs === 0 ? 0 : Math.floor((each.timeNs - each.receivedNs) / 1000) + 1)];
  }
  const [object, value] = observationTypes[each.kind].fields.encode(each).map((stored) => Number(stored) || 0);
  return [row(object, value)];
}
