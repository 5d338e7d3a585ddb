// Embeds a trace into the timeline page, which makes one HTML file that a browser can open without a server.

import { readFileSync } from 'node:fs';
import { brotliDecompressSync, createGzip } from 'node:zlib';
import { describeSystemError, HostError } from '../../host/errors.ts';
import { asWorkOn } from '../../host/system/shortWork.ts';
import { packRun } from '../../host/traces/packRun.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { endOfRun } from '../../model/trace/excerpt.ts';
import { traceStartTag } from '../../protocol/pageElements.ts';
import { firstFrameElements } from './firstFrame.ts';
import { storyElementOf } from './storyElement.ts';

/** The placeholders in the page. */
const firstFramePlaceholder = '<!--first frame-->';
const tracePlaceholder = '<!--trace-->';

/** Browsers hold the whole file in memory. With this number of records, that is about 250 MB. */
const maxRecords = 50_000_000;

/** Yields the page at `template` with a trace; of a very long run, with its end. For errors, see {@link htmlParts} and {@link packRun}. */
export function standalonePage(template: string, run: RecordedRun): AsyncGenerator<Uint8Array, void> {
  const end = endOfRun(run, maxRecords);
  const elements = asWorkOn(end, () => firstFrameElements(end) + storyElementOf(end));
  return htmlParts(template, packRun(end), elements);
}

/**
 * Yields the page at `template` with the bytes of a `.ctrace` file in a script element that browsers do not run, gzipped and in base64.
 * Constant memory.
 * @throws HostError TRACER_MISSING if the page is missing
 */
export async function* htmlParts(template: string, trace: Iterable<Uint8Array>, firstFrame = ''): AsyncGenerator<Uint8Array, void> {
  const page = readTemplate(template);
  const at = page.indexOf(tracePlaceholder);
  if (at < 0) throw new HostError('TRACER_MISSING', `${template}: expected ${tracePlaceholder} in the timeline page, found none`);
  yield Buffer.from(`${page.slice(0, at).replace(firstFramePlaceholder, () => firstFrame)}${traceStartTag}`);
  for await (const text of base64(gzip(trace))) yield Buffer.from(text, 'latin1');
  yield Buffer.from(`</script>${page.slice(at + tracePlaceholder.length)}`);
}

function readTemplate(template: string): string {
  try {
    const bytes = readFileSync(template);
    return (template.endsWith('.br') ? brotliDecompressSync(bytes) : bytes).toString();
  } catch (error) {
    throw new HostError('TRACER_MISSING', `${template}: cannot read the timeline page: ${describeSystemError(error)}`, { cause: error });
  }
}

/** Copies each part, because the gzip stream keeps a reference and the part is only valid until the next one is requested. */
async function* gzip(parts: Iterable<Uint8Array>): AsyncGenerator<Uint8Array, void> {
  const stream = createGzip();
  const feeding = feed(parts, stream);
  yield* stream as AsyncIterable<Uint8Array>;
  await feeding;
}

async function feed(parts: Iterable<Uint8Array>, stream: ReturnType<typeof createGzip>): Promise<void> {
  try {
    for (const part of parts) {
      if (!stream.write(Buffer.from(part))) await new Promise((resume) => stream.once('drain', resume));
    }
    stream.end();
  } catch (error) {
    stream.destroy(error as Error);
  }
}

/** Encodes in multiples of three bytes, and carries the rest over to the next part. */
async function* base64(parts: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  let rest = Buffer.alloc(0);
  for await (const part of parts) {
    const bytes = Buffer.concat([rest, part]);
    const whole = bytes.length - (bytes.length % 3);
    yield bytes.toString('base64', 0, whole);
    rest = Buffer.from(bytes.subarray(whole));
  }
  yield rest.toString('base64');
}
