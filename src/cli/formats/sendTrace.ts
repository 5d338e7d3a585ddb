// `export --otlp URL`: sends a trace to a receiver, and reports what has arrived.

import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { formatCount, formatQuantity } from '../../text/format.ts';
import { readOtlpHeaders } from '../arguments/otlpReceiver.ts';
import { exitCodes } from '../exitCodes.ts';
import type { Installation } from '../installation.ts';
import { printable } from '../terminal/printable.ts';
import { loadFormats } from './loadFormats.ts';

/** Sets the exit code unless all spans were accepted. */
export async function sendTrace(trace: Trace, range: TimeRange, url: string, installation: Installation): Promise<void> {
  const { sendOtlp, batchesOf } = loadFormats(installation);
  const { accepted, rejected, unsent, problems } = await sendOtlp(batchesOf(trace, range), { url, headers: readOtlpHeaders(process.env) });
  const losses = [rejected > 0 ? `, ${formatCount(rejected)} rejected` : '', unsent > 0 ? `, ${formatCount(unsent)} not sent` : ''].join(
    '',
  );
  const reasons = problems.size === 0 ? '' : ` (${[...problems].join('; ')})`;
  // The path and the query can hold a key.
  process.stderr.write(`${printable(`${new URL(url).origin}: ${formatQuantity(accepted, 'span')} accepted${losses}${reasons}`)}\n`);
  if (losses !== '') process.exitCode = exitCodes.commandFailed;
}
