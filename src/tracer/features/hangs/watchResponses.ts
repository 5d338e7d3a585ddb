// Watches the responses that HTTP clients receive, because an unread one holds its connection.

import { subscribe } from '../../base/guard.ts';
import { dataProperty } from '../../base/properties.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature } from '../../sources/feature.ts';
import { stateOfClientRequest, stateOfUndiciSocket } from './obstacleStates.ts';
import { lineOf, obstacleOf, type ReadObstacle, watchObstacle } from './obstacles.ts';

export const unreadResponses: Feature = {
  name: 'unread responses',
  level: 'watch',
  start(tracer) {
    const { recorder, registry, stacks } = tracer;
    const share = new Share();
    const addOrigin = (request: unknown): void => {
      const frames = stacks.capture(share);
      if (frames !== undefined) registry.add(request as object).origin = frames;
    };
    const watch = (subject: unknown, request: unknown, read: ReadObstacle): void => {
      const line = lineOf(registry.of(request)?.origin);
      // A socket must not keep the line of its last request.
      const isReused = obstacleOf(registry.of(subject), read)?.line !== undefined;
      watchObstacle(tracer, subject as object, line ?? (isReused || !recorder.hasFullDetail ? 0 : undefined), read);
    };
    const awaitsServer = followSentRequests();
    const stateOfSocket: ReadObstacle = (socket) => stateOfUndiciSocket(socket, awaitsServer());
    subscribe('obstacles', 'http.client.request.created', ({ request }) => hasLimitedAgent(request) && addOrigin(request));
    subscribe(
      'obstacles',
      'http.client.response.finish',
      ({ request }) => hasLimitedAgent(request) && watch(request, request, stateOfClientRequest),
    );
    subscribe('obstacles', 'undici:request:create', ({ request }) => addOrigin(request));
    subscribe('obstacles', 'undici:client:sendHeaders', ({ request, socket }) => watch(socket, request, stateOfSocket));
  },
};

function hasLimitedAgent(request: unknown): boolean {
  const agent = dataProperty(request, 'agent');
  return dataProperty(agent, 'maxSockets') !== Infinity || dataProperty(agent, 'maxTotalSockets') !== Infinity;
}

/** Returns whether undici has sent a request that has no response yet. If not, each pending request is waiting for a connection. */
function followSentRequests(): () => boolean {
  const sent = new WeakSet<object>();
  let count = 0;
  subscribe('obstacles', 'undici:client:sendHeaders', ({ request }) => {
    if (dataProperty(request, 'upgrade') || sent.has(request as object)) return;
    sent.add(request as object);
    count++;
  });
  for (const channel of ['undici:request:headers', 'undici:request:error'])
    subscribe('obstacles', channel, ({ request }) => {
      if (sent.delete(request as object)) count--;
    });
  return () => count > 0;
}
