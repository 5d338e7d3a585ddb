// Unpacks what is embedded in an exported page: a gzipped .ctrace in base64, and the answers for the first frame.

import type { ViewHeight } from '../src/layout/rows/rowLayout.ts';
import type { FirstAnswers } from '../src/protocol/firstAnswers.ts';
import { parseAnswers } from '../src/protocol/jsonArrays.ts';
import { traceStartTag } from '../src/protocol/pageElements.ts';
import { gunzip } from '../src/viewmodel/gunzip.ts';

/** Characters decoded at a time: a multiple of 4, so that each part decodes separately, and small enough to keep the page responsive. */
const charsPerPart = 4 * 256 * 1024;

/**
 * Unpacks the text of the page's trace element.
 * @param progress - called with the fraction that is done, 0 to 1
 * @returns the bytes of a .ctrace file
 * @throws Error if the page contains no trace, or if its base64 or gzip data is damaged
 */
export async function unpackTrace(base64: string, progress: (fraction: number) => void): Promise<ArrayBuffer> {
  if (base64 === '') throw new Error('This page contains no trace. Expected it in the element with the id “trace”.');
  let at = 0;
  const parts = new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull(controller) {
      if (at >= base64.length) {
        controller.close();
        return;
      }
      controller.enqueue(decodeBase64(base64.slice(at, at + charsPerPart)));
      at += charsPerPart;
      progress(Math.min(1, at / base64.length));
    },
  });
  try {
    return await gunzip(parts, (base64.length / 4) * 3);
  } catch (error) {
    throw new Error(`The trace in this page is damaged: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
}

/** The trace in a `.ctrace` file or in an exported page. The page is not parsed, and its scripts don't run. */
export async function readTraceFile(file: File): Promise<ArrayBuffer> {
  if (!/\.html?$/i.test(file.name)) return file.arrayBuffer();
  const page = await file.text();
  // The script of the page comes first, and also contains this text.
  const at = page.lastIndexOf(traceStartTag);
  return unpackTrace(at < 0 ? '' : page.slice(at + traceStartTag.length, page.indexOf('<', at + 1)), () => undefined);
}

/** Removes the first answers from the page, and returns those for one height. Null if there are none, or if they are damaged. */
export function takeFirstAnswers(height: ViewHeight): FirstAnswers | null {
  const json = document.querySelector(`[data-first-answers=${height}]`)?.textContent;
  for (const each of document.querySelectorAll('[data-first-answers]')) each.remove();
  try {
    return json ? (parseAnswers(json, decodeBase64) as FirstAnswers) : null;
  } catch {
    return null;
  }
}

/** `Uint8Array.fromBase64`, which not every browser has yet. About ten times as fast as decoding by character. */
interface Base64Decoder {
  fromBase64?(text: string): Uint8Array<ArrayBuffer>;
}

function decodeBase64(text: string): Uint8Array<ArrayBuffer> {
  const { fromBase64 } = Uint8Array as Base64Decoder;
  if (fromBase64 !== undefined) return fromBase64.call(Uint8Array, text);
  const binary = atob(text);
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}
