// Watches the responses that HTTP clients receive, because an unread one holds its connection.

import type { HttpCall } from '../../resources/httpMessages.ts';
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
    const watch = (subject: unknown, request: unknown, read: ReadObstacle): void => {
      const line = lineOf(registry.of(request)?.origin);
      // A socket must not keep the line of its last request.
      const isReused = obstacleOf(registry.of(subject), read)?.line !== undefined;
      watchObstacle(tracer, subject as object, line ?? (isReused || !recorder.hasFullDetail ? 0 : undefined), read);
    };
    /** If undici has sent no call that lacks its response, each pending one is waiting for a connection. */
    const atServer = new WeakSet<HttpCall>();
    let countAtServer = 0;
    const stateOfSocket: ReadObstacle = (socket) => stateOfUndiciSocket(socket, countAtServer > 0);
    return {
      callCreated({ client, request, limitedAgent }) {
        const frames = client === 'undici' || limitedAgent ? stacks.capture(share) : undefined;
        if (frames !== undefined) registry.add(request).origin = frames;
      },
      callSent(call) {
        if (call.client !== 'undici') return;
        if (!call.upgrade && !atServer.has(call) && atServer.add(call)) countAtServer++;
        watch(call.socket, call.request, stateOfSocket);
      },
      callResponded(call) {
        if (atServer.delete(call)) countAtServer--;
        if (call.limitedAgent && call.socket) watch(call.request, call.request, stateOfClientRequest);
      },
      callEnded: (call) => atServer.delete(call) && countAtServer--,
    };
  },
};
