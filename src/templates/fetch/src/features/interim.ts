// Lets undici skip a `100 Continue` that was not asked for, as RFC 9110 requires of a client.
//
// undici closes the connection at status 100, but skips 102, and has no option for that. So this changes the parser of each connection,
// which is private: after an update of undici, run the test "an interim response is skipped".

import { subscribe } from 'node:diagnostics_channel';
import { createRequire } from 'node:module';

interface Parser {
  onHeadersComplete(status: number, isUpgrade: boolean, keepsAlive: boolean): number;
}

const { kParser } = createRequire(import.meta.url)('undici/lib/core/symbols.js') as { kParser: symbol };

subscribe('undici:client:connected', (message) => {
  const parser = (message as { socket: Record<symbol, Parser | undefined> }).socket[kParser];
  // The undici behind the global `fetch` has a symbol of its own.
  if (parser === undefined) return;
  const original = parser.onHeadersComplete;
  parser.onHeadersComplete = (status, isUpgrade, keepsAlive) => original.call(parser, status === 100 ? 102 : status, isUpgrade, keepsAlive);
});
