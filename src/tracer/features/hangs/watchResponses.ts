// Watches the responses that HTTP clients receive, because an unread one holds its connection.

import type { Frame } from '../../loading/stackCorrector.ts';
import { subscribe } from '../messages/httpNames.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { UserStacks } from '../../resources/userStacks.ts';
import { stateOfClientRequest, stateOfUndiciSocket } from './obstacleStates.ts';
import type { ObstacleState, Obstacles } from './obstacles.ts';

export function watchResponses(obstacles: Obstacles, stacks: UserStacks): void {
  const capture = stacks.createCapture();
  const origins = new WeakMap<object, Frame>();
  const addOrigin = (request: unknown): void => {
    const frame = capture()?.[0];
    if (frame !== undefined) origins.set(request as object, frame);
  };
  const siteOf = (frame: Frame | undefined) => (frame === undefined ? 0 : () => stacks.siteOf(frame));
  subscribe('http.client.request.created', ({ request }) => {
    const agent = dataProperty(request, 'agent');
    if (dataProperty(agent, 'maxSockets') !== Infinity || dataProperty(agent, 'maxTotalSockets') !== Infinity) addOrigin(request);
  });
  subscribe('http.client.response.finish', ({ request }) => {
    const frame = origins.get(request as object);
    if (frame !== undefined) obstacles.watch(request as object, siteOf(frame), stateOfClientRequest);
  });
  subscribe('undici:request:create', ({ request }) => addOrigin(request));
  const awaitsServer = followSentRequests();
  const read = (socket: object): ObstacleState => stateOfUndiciSocket(socket, awaitsServer());
  subscribe('undici:client:sendHeaders', ({ request, socket }) =>
    obstacles.watch(socket as object, siteOf(origins.get(request as object)), read),
  );
}

/** Returns whether undici has sent a request that has no response yet. If not, each pending request is waiting for a connection. */
function followSentRequests(): () => boolean {
  const sent = new WeakSet<object>();
  let count = 0;
  subscribe('undici:client:sendHeaders', ({ request }) => {
    if (dataProperty(request, 'upgrade') || sent.has(request as object)) return;
    sent.add(request as object);
    count++;
  });
  for (const channel of ['undici:request:headers', 'undici:request:error'])
    subscribe(channel, ({ request }) => {
      if (sent.delete(request as object)) count--;
    });
  return () => count > 0;
}
