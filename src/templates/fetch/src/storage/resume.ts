// What is left to do after the earlier runs.

import { isPaginated, type Settings } from '../settings.ts';
import { type Entry, isIdempotent, type Ranges } from '../urls.ts';
import { DoneBits } from './doneBits.ts';
import type { Writer } from './writer.ts';

/** Throws if the input has changed, or if it is not safe to continue. `resend` allows to repeat any request after a crash. */
export async function* skipDone(ranges: Ranges, writer: Writer, settings: Settings, resend: boolean): Ranges {
  const { pages, failedPages, nextPages, unconfirmed, lacksPages } = writer.saved;
  const [done, failed] = [pages, failedPages].map((saved) => new DoneBits((page) => saved.get(page)));
  if (nextPages.size > 0 && !isPaginated(settings)) throw new Error('An earlier run followed pages. Use --follow-next or --hooks again.');
  if (lacksPages && isPaginated(settings)) throw new Error('An earlier run did not follow pages, so they are missing. Use another --out.');

  function remainderOf(entry: Entry): Entry | [] {
    if (!done.has(entry)) return entry;
    if (nextPages.has(entry.line)) return { ...entry, page: nextPages.get(entry.line) };
    return failed.has(entry) ? entry : [];
  }

  const keyHeader = settings.idempotencyHeader?.toLowerCase() ?? '';
  for await (const range of ranges) {
    const remaining = pages.size === 0 ? range : range.flatMap(remainderOf);
    const risky = writer.isUnconfirmed ? undefined : remaining.find((entry) => !isIdempotent(entry));
    if (risky && unconfirmed !== undefined && !resend && (keyHeader === '' || keyHeader !== unconfirmed)) {
      const what = `The last run crashed. ${risky.method} requests from line ${risky.line} on may have been executed without a stored result.`;
      const advice = unconfirmed ? `Use --idempotency-header ${unconfirmed} again` : 'Check them';
      throw new Error(`${what} ${advice}, or use --resend to send them again.`);
    }
    if (risky) await writer.setUnconfirmed(keyHeader);
    yield remaining;
  }
}
