// Makes the headers of a request.

import { hash } from 'node:crypto';
import { getsPrivateHeaders, privateNames } from '../features/headerOrigins.ts';
import type { Settings } from '../settings.ts';
import { isIdempotent } from '../urls.ts';
import type { Call } from './call.ts';

type Sent = Record<string, string>;

const defaults = { 'user-agent': 'bulk-fetch', 'accept-encoding': 'gzip, br' };

/** Returns a function that takes a call, and what the refresh hook has returned for its origin. */
export function planHeaders(settings: Settings): (call: Call, refreshed: Sent | undefined) => Sent {
  const { headers, idempotencyHeader, runId } = settings;
  const withheld = privateNames(settings);
  const common: Sent = { ...defaults, ...headers };
  return ({ entry, origin, body, authorization, hasLeftOrigin }, refreshed) => {
    const isTrusted = getsPrivateHeaders(origin, settings);
    if (isTrusted && !hasLeftOrigin && (authorization ?? refreshed ?? entry.headers ?? entry.method) === undefined) return common;
    // A header of the run that has columns arrives as a header of the entry.
    const allowed = (given: Sent = {}) => (isTrusted ? given : without(given, withheld));
    const own: Sent = { ...allowed(common), ...(authorization && { authorization }), ...allowed(entry.headers), ...refreshed };
    // Any header can be a secret, so a redirect must not carry it to another origin.
    const all: Sent = hasLeftOrigin ? { ...defaults, 'user-agent': own['user-agent'] } : own;
    if (body !== undefined) all['content-type'] = own['content-type'] ?? typeOf(body);
    // The key is the same in every attempt, and after a crash.
    if (idempotencyHeader !== undefined && !isIdempotent(entry)) {
      const hex = hash('sha256', JSON.stringify([runId, entry.line, entry.page?.number, entry.url, body]));
      all[idempotencyHeader.toLowerCase()] ??= hex.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, '$1-$2-4$3-8$4-$5');
    }
    return all;
  };
}

function without(headers: Sent, names: readonly string[]): Sent {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !names.includes(name)));
}

function typeOf(body: string): string {
  if (/^\s*[[{]/.test(body)) return 'application/json';
  return /^[^\s=]+=\S*$/.test(body) ? 'application/x-www-form-urlencoded' : 'text/plain; charset=utf-8';
}
