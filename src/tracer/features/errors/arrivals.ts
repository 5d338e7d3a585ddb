// Names the request to which the step of an error belongs, where the tracer knows that better than a reader can.

import { dataProperty, isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { Connection, type OpenRequest } from '../requests/connection.ts';

export interface Arrival {
  /** The id of the request or of another activity; 0 or less if that is unknown. */
  readonly owner: number;
  readonly arrivalNs: number;
  readonly isArrivalExact: boolean;
}

/**
 * @param response - a parameter of the running handler, which may be its response or Fastify's wrapper of that
 * @param contextId - the activity of the async context. At level `full`, a reader finds that itself
 */
export function arrivalOf(recorder: Recorder, response: unknown, contextId: number): Arrival {
  const ofResponse = isObject(response) ? Connection.requestOf(dataProperty(response, 'raw') ?? response) : undefined;
  const open = ofResponse ?? (recorder.hasFullDetail ? undefined : findRequest(contextId));
  return { owner: open?.id ?? contextId, arrivalNs: open?.startNs ?? 0, isArrivalExact: open !== undefined && open.activity === undefined };
}

function findRequest(id: number): OpenRequest | undefined {
  let found: OpenRequest | undefined;
  if (id <= 0) return undefined;
  Connection.forEachOldest((open) => {
    if (open.id === id) found = open;
  });
  return found;
}
