// Records the lines that close sockets, pipes and streams after the program has received a signal to stop.

import { SafeWeakMap } from '../base/intrinsics.ts';
import { type Observer, observe } from '../base/patch.ts';
import { dataProperty, ownerOf } from '../base/properties.ts';
import type { Feature, Tracer } from './feature.ts';

const name = 'closing at a shutdown';
const { getBuiltinModule } = process;

export const shutdownCloses: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    const { recorder, stacks } = tracer;
    let isStopping = false;
    return {
      signalReceived(signal) {
        if (isStopping || !recorder.hasFullDetail || (signal !== 'SIGINT' && signal !== 'SIGTERM')) return;
        isStopping = true;
        watchStreams(tracer);
      },
      handleEnding(handle) {
        if (!isStopping || recorder.isSuppressed) return;
        // A server and its connections have other records.
        if (dataProperty(handle, 'onconnection') || dataProperty(ownerOf(handle), 'server')) return;
        const site = stacks.currentSite(name);
        if (site !== 0) recorder.observe('closedAtShutdown', site, {});
      },
    };
  },
};

/** Records the first write of the user to each stream that the user ends from now on. */
function watchStreams({ recorder, stacks }: Tracer): void {
  const ended = new SafeWeakMap<object, { readonly endSource: number; readonly endNs: number }>();
  const end: Observer = {
    after(stream) {
      const endSource = ended.has(stream) ? 0 : stacks.currentSite(name);
      if (endSource !== 0) ended.set(stream, { endSource, endNs: recorder.now() });
    },
  };
  const write: Observer = {
    before(stream) {
      const closing = ended.get(stream);
      if (closing === undefined) return;
      ended.delete(stream);
      const site = stacks.currentSite(name);
      if (site !== 0) recorder.observe('writtenAfterShutdown', site, closing);
    },
  };
  // A socket is a `Duplex`, which has its own copies of these methods.
  const { prototype } = getBuiltinModule('node:stream').Writable;
  observe(name, prototype, 'end', end);
  observe(name, prototype, 'write', write);
}
