// How a request has ended: with a response, or with a failure.

import type { Outcome } from '../outcomes.ts';
import { emptyBody } from './body.ts';

export type Headers = Readonly<Record<string, string | string[] | undefined>>;

export interface Answer {
  readonly outcome: Outcome;
  readonly status: number | null;
  readonly error: string | null;
  readonly headers: Headers;
  readonly contentType: string | null;
  readonly body: Buffer;
}

export function failure(outcome: Outcome, error: string | null, status: number | null = null): Answer {
  return { outcome, status, error, headers: {}, contentType: null, body: emptyBody };
}

export function header(headers: Headers, name: string): string | undefined {
  const value = headers[name];
  return Array.isArray(value) ? value[0] : value;
}
