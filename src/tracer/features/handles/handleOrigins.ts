// Finds the user code that creates each handle and timer.

import type { Frame } from '../../loading/stackCorrector.ts';
import { subscribe } from '../messages/httpNames.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { AsyncResources } from '../../tasks/asyncResources.ts';
import { isReferenced, kindsOfHandles, type Timer } from '../../resources/handleState.ts';
import type { OpenHandles } from './openHandles.ts';
import type { UserStacks } from '../../resources/userStacks.ts';

/** By handle. */
export type HandleOrigins = WeakMap<object, readonly Frame[]>;

/** Shorter timeouts of libraries are not worth a stack. */
const minTimeoutMs = 100;
const maxServers = 1000;

export function followHandles(resources: AsyncResources, stacks: UserStacks, handles: OpenHandles): HandleOrigins {
  const origins: HandleOrigins = new WeakMap();
  const servers = followServers(stacks, handles);
  for (const [type, kind] of Object.entries(kindsOfHandles)) {
    const capture = stacks.createCapture();
    resources.onInit([type], (_asyncId, _type, handle, trigger) => {
      // Node.js announces a socket again, in a wrapper, when it reuses it.
      if (!('hasRef' in handle)) return;
      const server = kind === 'socket' ? servers.get(trigger) : undefined;
      // An accepted socket is created before the server's callback runs.
      if (server !== undefined && dataProperty(resources.current(), 'onconnection') === undefined)
        return handles.add('connection', server, handle);
      const frames = capture();
      if (frames === undefined) return;
      origins.set(handle, frames);
      handles.add(kind, frames, handle);
    });
  }
  followTimers(resources, stacks, handles);
  return origins;
}

/** With a host name, `listen` creates the handle later, without user code on the stack. Returns the origins by async id. */
function followServers(stacks: UserStacks, handles: OpenHandles): ReadonlyMap<number, readonly Frame[]> {
  const capture = stacks.createCapture();
  const starting: HandleOrigins = new WeakMap();
  const listening = new Map<number, readonly Frame[]>();
  subscribe('tracing:net.server.listen:asyncStart', ({ server }) => starting.set(server as object, capture() ?? []));
  subscribe('tracing:net.server.listen:asyncEnd', ({ server }) => {
    const handle = dataProperty(server, '_handle') as { getAsyncId(): number };
    const frames = starting.get(server as object) ?? [];
    if (listening.size < maxServers) listening.set(handle.getAsyncId(), frames);
    handles.add('server', frames, handle);
  });
  return listening;
}

function followTimers(resources: AsyncResources, stacks: UserStacks, handles: OpenHandles): void {
  const captures = { interval: stacks.createCapture(), timeout: stacks.createCapture() };
  resources.onInit(['Timeout'], (_asyncId, _type, resource, _trigger, site) => {
    const timer = resource as Timer;
    const kind = timer._repeat === null ? 'timeout' : 'interval';
    if (site !== 0) return handles.add(kind, site, timer);
    if (!isReferenced(timer) || (kind === 'timeout' && timer._idleTimeout < minTimeoutMs)) return;
    const frames = captures[kind]();
    if (frames !== undefined) handles.add(kind, frames, timer);
  });
}
