// Records the lines that close sockets and pipes after the program has received a signal to stop.

import { dataProperty, ownerOf } from '../../base/properties.ts';
import type { Feature } from '../../sources/feature.ts';

export const shutdownCloses: Feature = {
  name: 'closing at a shutdown',
  level: 'watch',
  start({ recorder, stacks }) {
    let isStopping = false;
    return {
      signalReceived(name) {
        isStopping ||= name === 'SIGINT' || name === 'SIGTERM';
      },
      handleEnding(handle) {
        if (!isStopping || recorder.isSuppressed || !recorder.hasFullDetail) return;
        // A server and its connections have other records.
        if (dataProperty(handle, 'onconnection') || dataProperty(ownerOf(handle), 'server')) return;
        const site = stacks.currentSite('closing at a shutdown');
        if (site !== 0) recorder.observe('closedAtShutdown', site, {});
      },
    };
  },
};
