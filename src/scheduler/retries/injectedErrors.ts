// The errors that `explore --retry` injects, and the calls of Node.js that can give each of them.

import type { OutsideEffectKind } from '../../model/schedule/outsideEffects.ts';

interface ErrorSource {
  readonly message: string;
  readonly fields: object;
  /** The types of the async resources whose callbacks can report this error. */
  readonly resources: readonly string[];
  /** The module, and those of its synchronous functions that can throw this error after their effect. */
  readonly synchronous: readonly [module: string, names: readonly string[]] | null;
}

export const errorSources: Readonly<Record<OutsideEffectKind, ErrorSource>> = {
  socket: {
    message: 'read ECONNRESET: the search for retries has dropped this response',
    fields: { code: 'ECONNRESET' },
    resources: ['TCPWRAP', 'TLSWRAP', 'WRITEWRAP', 'SHUTDOWNWRAP', 'UDPWRAP', 'UDPSENDWRAP', 'HTTP2STREAM'],
    synchronous: null,
  },
  file: {
    message: 'EIO: i/o error: the search for retries has made this call fail',
    fields: { code: 'EIO' },
    resources: ['FSREQCALLBACK', 'FSREQPROMISE', 'FILEHANDLECLOSEREQ'],
    synchronous: ['node:fs', ['appendFileSync', 'writeFileSync', 'writeSync', 'writevSync', 'copyFileSync', 'cpSync']],
  },
  program: {
    message: 'Command failed: the search for retries has reported that it was killed',
    fields: { code: null, status: null, signal: 'SIGKILL' },
    resources: ['PROCESSWRAP', 'PIPEWRAP'],
    synchronous: ['node:child_process', ['execSync', 'execFileSync']],
  },
};

export function createError(kind: OutsideEffectKind): Error {
  const { message, fields } = errorSources[kind];
  return Object.assign(new Error(message), fields);
}

/** This error tells the program and the trace that a call has not reached its server. */
export function createRefusal(): Error {
  return Object.assign(new Error('connect ECONNREFUSED: the search for retries has made this call fail'), { code: 'ECONNREFUSED' });
}
