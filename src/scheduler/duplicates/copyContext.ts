// Knows for which copy the running code works, and tells that to the servers that it calls.
//
// A gateway passes each copy on to a service. The service must not copy these requests again, so each carries a header with its trial.

import { AsyncLocalStorage } from 'node:async_hooks';
import { channel } from 'node:diagnostics_channel';
import type { ClientRequest, IncomingMessage } from 'node:http';
import { type CopyName, copyNames, safeMethods, type TrialMessage, trialChannel } from '../../model/schedule/trials.ts';
import { subscribe } from '../../tracer/base/guard.ts';

export interface Copy {
  readonly trial: string;
  readonly copy: CopyName;
}

/** What undici, which implements `fetch`, publishes. */
interface FetchRequest {
  readonly method: string;
  addHeader(name: string, value: string): void;
}

const part = 'duplicates';
const header = 'trace-concurrency-copy';
const steps = channel(trialChannel);

export const copyContext: AsyncLocalStorage<Copy> = new AsyncLocalStorage();

export function publish(message: TrialMessage): void {
  steps.publish(message);
}

/** A context can outlive its trial, as when a test runner goes on from an error of a copy. Its requests are then ordinary ones. */
export function markOutgoingRequests(isRunning: (trial: string) => boolean): void {
  const mark = (method: string, setHeader: (value: string) => void): void => {
    const sender = copyContext.getStore();
    if (sender === undefined || !isRunning(sender.trial)) return;
    if (!safeMethods.includes(method)) publish({ step: 'called', ...sender });
    setHeader(`${sender.trial} ${sender.copy}`);
  };
  subscribe<{ request: ClientRequest }>(part, 'http.client.request.created', ({ request }) =>
    mark(request.method, (value) => request.headersSent || request.setHeader(header, value)),
  );
  subscribe<{ request: FetchRequest }>(part, 'undici:request:create', ({ request }) =>
    mark(request.method, (value) => request.addHeader(header, value)),
  );
}

/** The copy that has sent a request; undefined if none has. A proxy can have repeated the header. */
export function findSender({ headers }: IncomingMessage): Copy | undefined {
  const [trial, name] = String(headers[header] ?? '').split(/[ ,]/);
  const copy = copyNames.find((each) => each === name);
  return copy && { trial: trial!, copy };
}
