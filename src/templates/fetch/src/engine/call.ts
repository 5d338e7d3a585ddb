// One URL on its way through attempts and redirects to its result.

import { unescape as percentDecode } from 'node:querystring';
import type { Result } from '../outcomes.ts';
import type { Entry } from '../urls.ts';
import type { Answer } from './answer.ts';

/** A path and a query that a parser of URLs would leave as they are. */
const plainPath = /^(?:\/(?![.%])[\w.~%,=&+:@-]*)+(?:\?[\w.~%,=&+:@/-]+)?$/;
/** Neighbors in a list mostly share their origin, so that they need no parser. */
let lastOrigin = '';

export class Call {
  readonly entry: Entry;
  readonly onDone: () => void;
  /** The target of the next request. */
  origin = '';
  path = '';
  /** From a user name and password in the URL. */
  authorization: string | undefined;
  hasLeftOrigin = false;
  attempts = 0;
  /** Attempts that were refused because of a limit of the origin or old credentials. */
  refusals = 0;
  redirects = 0;
  /** The part of the deadline that the current attempt has used. Waiting in a queue does not count. */
  spentMs = 0;
  lastFailure: Answer | undefined;
  earlierPages: Set<string> | undefined;

  constructor(entry: Entry, onDone: () => void) {
    this.entry = entry;
    this.onDone = onDone;
  }

  get target(): string {
    return this.origin + this.path;
  }

  get body(): string | undefined {
    return this.entry.page?.body ?? this.entry.body;
  }

  /** Begins an attempt at the original URL, because the target of a redirect can be valid only once. Returns false if it is invalid. */
  start(): boolean {
    const { url, page } = this.entry;
    this.authorization = undefined;
    this.hasLeftOrigin = false;
    this.redirects = this.spentMs = 0;
    this.origin = lastOrigin;
    this.path = url.slice(lastOrigin.length);
    if (page === undefined && lastOrigin !== '' && url.startsWith(lastOrigin) && plainPath.test(this.path)) return true;
    this.origin = '';
    // The parser would drop these characters, and so request another URL.
    return !/[\t\n\r]/.test(url) && this.moveTo(url) && (page === undefined || this.moveTo(page.url));
  }

  /** Sets the target, relative to the current one. Returns false if it is not an HTTP or HTTPS URL. */
  moveTo(location: string): boolean {
    const url = this.origin === '' ? URL.parse(location) : URL.parse(location, this.target);
    if (url === null || (url.protocol !== 'https:' && url.protocol !== 'http:')) return false;
    const { origin } = url;
    if (this.origin !== '' && origin !== this.origin && origin !== this.origin.replace('http:', 'https:')) this.hasLeftOrigin = true;
    if (url.username !== '')
      this.authorization = `Basic ${Buffer.from(percentDecode(`${url.username}:${url.password}`)).toString('base64')}`;
    this.origin = lastOrigin = origin;
    this.path = url.pathname + url.search;
    return true;
  }

  toResult(answer: Answer, keepHeaders: readonly string[], next: Result['next']): Result {
    const { outcome, status, error, contentType, body } = answer;
    const { line, url, method, bodyHash, page, columns } = this.entry;
    const redirectedTo = this.redirects > 0 ? this.target : null;
    const durationMs = Math.round(this.spentMs);
    const result = { line, url, outcome, status, error, redirectedTo, attempts: this.attempts, durationMs, contentType, body };
    if ((method ?? bodyHash ?? page ?? columns ?? next ?? keepHeaders[0]) === undefined) return result;
    const kept = keepHeaders.flatMap((name) =>
      answer.headers[name] === undefined ? [] : [[name, [answer.headers[name]].flat().join(', ')]],
    );
    return { ...result, method, bodyHash, page, next, columns, headers: kept.length > 0 ? Object.fromEntries(kept) : undefined };
  }
}
