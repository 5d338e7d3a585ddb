// Finds the user code that creates each handle and timer.

import { isInPackage } from '../../../model/userCode.ts';
import { hasOwn } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import { hasRoom } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { type Handle, kindsOfHandles, type Timer } from '../../resources/handleState.ts';
import { Shares } from '../../resources/stackBudget.ts';
import type { UserFrames } from '../../resources/userStacks.ts';
import type { Feature } from '../../sources/feature.ts';
import { OpenHandles } from './openHandles.ts';

const name = 'handles';
/** Shorter timeouts of libraries are not worth a stack. */
const minTimeoutMs = 100;
const maxServersAtWatch = 1000;

export const openHandles: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const { resources, registry, stacks } = tracer;
    const handles = new OpenHandles(tracer);
    const shares = new Shares('large');
    const capture = (type: string): UserFrames => stacks.capture(shares.of(type), 2);
    /** The origins of the servers that listen, by async id. */
    const servers = new Map<number, readonly Frame[]>();
    resources.onInit(name, Object.keys(kindsOfHandles), (_asyncId, type, handle, trigger) => {
      // Node.js announces a socket again, in a wrapper, when it reuses it.
      if (!('hasRef' in handle)) return;
      const server = kindsOfHandles[type] === 'socket' ? servers.get(trigger) : undefined;
      // An accepted socket is created before the server's callback runs.
      if (server !== undefined && dataProperty(resources.current(), 'onconnection') === undefined)
        handles.add('connection', server, handle);
      else handles.add(kindsOfHandles[type]!, capture(type), handle);
    });
    resources.onInit(name, ['Timeout'], (_asyncId, _type, timer, _trigger, probed) => {
      const site = tracer.recorder.packageCalls.has(probed) ? 0 : probed;
      const kind = (timer as Timer)._repeat === null ? 'timeout' : 'interval';
      const isShort = kind === 'timeout' && (timer as Timer)._idleTimeout < minTimeoutMs;
      if (site !== 0) handles.add(kind, site, timer, isShort);
      if (site !== 0 || isShort) return;
      const frames = capture(kind);
      handles.add(kind, frames, timer);
      if (frames !== undefined && (frames.length === 0 || isInPackage(frames[0]!.callee ?? '')))
        tracer.recorder.observe('timerSet', 0, { ms: (timer as Timer)._idleTimeout >>> 0 }, true);
    });
    return {
      // With a host name, `listen` creates the handle later, without user code on the stack.
      listenCalled(server) {
        registry.add(server).origin = capture('server');
      },
      serverListening(server) {
        const handle = dataProperty(server, '_handle') as Handle;
        const frames = registry.of(server)?.origin ?? [];
        // The server of a cluster's worker has no handle of its own.
        if (handle.getAsyncId === undefined) return;
        // Without the async hook, nothing tells when it is closed.
        if (resources.isEnabled || hasRoom(servers, maxServersAtWatch, 'details')) servers.set(handle.getAsyncId(), frames);
        handles.add('server', frames, handle);
      },
      childCreated: ({ origin }, child) => handles.add('child', origin, child),
      handleClosing: (handle) => hasOwn(handle, 'onconnection') && servers.delete((handle as Handle).getAsyncId!()),
      statesRead: (moment) => moment === 'turn' && handles.recordReleased(),
    };
  },
};
