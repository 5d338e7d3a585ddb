// Finds the next page of a response, in its Link header or with a hook.

import { bodyText } from '../charsets.ts';
import type { Settings } from '../settings.ts';
import type { Page } from '../urls.ts';
import type { Call } from './call.ts';
import type { Answer } from './exchange.ts';
import type { Headers } from './headers.ts';

/** Throws if the hook does, or if the pages form a loop. */
export function findNextPage(call: Call, answer: Answer, { hooks }: Settings): Page | undefined {
  const [number, { headers }] = [call.entry.page?.number ?? 1, answer];
  const found = hooks?.nextPage ? hooks.nextPage({ url: call.target, number, headers, text: bodyText(answer) ?? '' }) : linkToNext(headers);
  if (!found) return undefined;
  const next: { url?: string; body?: unknown } = typeof found === 'string' || found instanceof URL ? { url: String(found) } : found;
  if ((next.url ?? next.body) === undefined) throw new Error('the hook must return a URL, { url, body } or undefined, and no promise');
  const url = new URL(next.url ?? '', call.target).href;
  const body = typeof next.body === 'string' || next.body === undefined ? next.body : JSON.stringify(next.body);
  call.earlierPages ??= new Set();
  call.earlierPages.add(`${call.target} ${call.body}`);
  if (call.earlierPages.has(`${url} ${body ?? call.entry.body}`)) throw new Error('it is this page or an earlier one');
  return { number: number + 1, url, body };
}

/** RFC 8288. A URL and a quoted parameter can contain commas. */
function linkToNext({ link = '' }: Headers): string | undefined {
  const text = Buffer.from(String(link), 'latin1').toString();
  for (const [, url, parameters] of text.matchAll(/<([^>]*)>((?:"(?:\\.|[^"\\])*"|[^",])*)/g)) {
    const rel = [...parameters.matchAll(/;\s*([\w*-]+)\s*=\s*("(?:\\.|[^"\\])*"|[^;\s]*)/g)].find(([, name]) => /^rel$/i.test(name));
    if (/(^|["'\s])next(["'\s]|$)/i.test(rel?.[2] ?? '')) return url;
  }
  return undefined;
}
