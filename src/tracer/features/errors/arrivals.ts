// Names the request to which the step of an error belongs, where the tracer knows that better than a reader can.

import { dataProperty, isObject } from '../../base/properties.ts';
import { Connection, type OpenRequest } from '../requests/connection.ts';

/**
 * @param response - a parameter of the running handler, which may be its response or Fastify's wrapper of that
 * @param contextId - at level `watch`, the activity of the async context; otherwise 0
 */
export function arrivalOf(response: unknown, contextId: number): { readonly arrivalNs: number; readonly isArrivalExact: boolean } {
  const ofResponse = isObject(response) ? Connection.requestOf(dataProperty(response, 'raw') ?? response) : undefined;
  const open = ofResponse ?? findRequest(contextId);
  return { arrivalNs: open?.startNs ?? 0, isArrivalExact: open !== undefined && open.activity === undefined };
}

function findRequest(id: number): OpenRequest | undefined {
  let found: OpenRequest | undefined;
  if (id <= 0) return undefined;
  Connection.forEachOldest((open) => {
    if (open.id === id) found = open;
  });
  return found;
}
