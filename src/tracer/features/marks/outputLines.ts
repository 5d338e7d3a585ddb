// Splits the output of the program (stdout, stderr) into lines, and records each line as a mark.
//
// Several steps can write one line. At level `full`, each such part also has an observation.

import { textLimit } from '../../../model/contract/launch.ts';
import { maskSecrets, maskStart, withoutOpenSecret } from '../../../model/texts/secrets.ts';
import { refuse } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';

/** Maximum number of lines recorded per write, in case a program writes a whole file to stdout. */
const maxLinesPerWrite = 50;
/** A reader keeps an object for each part. Beyond this number, a line belongs to the step that ends it. */
const maxParts = 10_000;
const maxBytesPerWrite = 65_536;
/** No text in UTF-8 has this byte. It starts each serialized value of V8, such as those that a test file sends to `node --test`. */
const binaryStart = 0xff;
/** Enough for a line in which each letter has its own color. */
const maxColoredLength = 32 * textLimit;

export type OutputStream = 'stdout' | 'stderr';

interface Destination {
  findSite(): number;
  recordLine(text: string, site: number): void;
  /** Whether the parts of a line get records too. */
  readonly recordsParts: boolean;
}

/** Keeps the start of an incomplete line until the rest is written. */
export class OutputLines {
  readonly #recorder: Recorder;
  readonly #destination: Destination;
  #incompleteLine = '';
  /** Whether a part of the incomplete line has a record. */
  #hasParts = false;
  /** The end of the incomplete line, since the console has last printed, and how many of its visible characters have records. */
  #openText = '';
  #recordedLength = 0;
  #partsLeft = maxParts;

  constructor(recorder: Recorder, destination: Destination) {
    this.#recorder = recorder;
    this.#destination = destination;
  }

  add(chunk: unknown, encoding: unknown): void {
    const written = textOf(chunk, encoding);
    // The lines of a key don't show what they are.
    const text = written.includes('PRIVATE KEY') ? maskSecrets(written) : written;
    const lines = text.split('\n', maxLinesPerWrite);
    if (!text.includes('\n')) {
      this.#incompleteLine = (this.#incompleteLine + text).slice(0, maxColoredLength);
      this.#addPart(text);
      return;
    }
    const rest = text.slice(text.lastIndexOf('\n') + 1);
    const lastPart = this.#hasParts ? visibleStart(this.#openText + lines[0]).slice(this.#recordedLength) : undefined;
    lines[0] = this.#incompleteLine + lines[0];
    this.#incompleteLine = rest.slice(0, maxColoredLength);
    if (lines.length === text.split('\n', maxLinesPerWrite + 1).length) lines.pop();
    else refuse('details');
    const site = this.#destination.findSite();
    for (let index = 0; index < lines.length; index++) {
      this.#destination.recordLine(visibleStart(lines[index]!), site);
      if (index === 0 && lastPart !== undefined) this.#recorder.observe('linePart', site, { text: lastPart, isLast: true }, true);
    }
    this.#hasParts = false;
    this.startLine();
    this.#addPart(rest);
  }

  /** The parts that follow have the room of a new line. */
  startLine(): void {
    this.#openText = '';
    this.#recordedLength = 0;
  }

  #addPart(written: string): void {
    if (written === '' || !this.#destination.recordsParts) return;
    const isFull = this.#recordedLength >= textLimit || this.#openText.length >= maxColoredLength;
    if (!isFull) this.#openText += written.slice(0, maxColoredLength);
    if (this.#partsLeft === 0 || !this.#recorder.isFollowing) return;
    const text = isFull ? '' : withoutOpenSecret(visibleStart(this.#openText)).slice(this.#recordedLength);
    if (text === '' && !isFull) return;
    if (--this.#partsLeft === 0) refuse('details');
    this.#hasParts = true;
    this.#recordedLength += text.length;
    this.#recorder.observe('linePart', this.#destination.findSite(), { text, isLast: false });
  }
}

/**
 * The start of a line that is recorded: masked, and without the control sequences of terminals, which would use up its length and can
 * divide a secret. Without a regular expression, whose last match the traced program could read.
 */
export function visibleStart(line: string): string {
  const text = line.slice(0, maxColoredLength);
  let visible = '';
  let from = 0;
  for (let at = text.indexOf('\x1b'); at >= 0; at = text.indexOf('\x1b', from)) {
    visible += text.slice(from, at);
    from = endOfCode(text, at + 1);
  }
  return maskStart(visible + text.slice(from), textLimit);
}

/** The position after an escape code of ECMA-48. `start` follows its ESC. */
function endOfCode(text: string, start: number): number {
  const kind = text[start] ?? '';
  let at = start;
  if (']PX^_'.includes(kind)) {
    // A string, such as the address of a link. It ends with BEL, or with the next code.
    while (at < text.length && text[at] !== '\x07' && text[at] !== '\x1b') at++;
    return text[at] === '\x07' ? at + 1 : at;
  }
  if (kind === '[') at++;
  while (text[at]! >= ' ' && text[at]! < (kind === '[' ? '@' : '0')) at++;
  return at + 1;
}

function textOf(chunk: unknown, encoding: unknown): string {
  if (typeof chunk === 'string') {
    const isText = typeof encoding !== 'string' || /^utf-?8$/i.test(encoding);
    return isText ? chunk : '';
  }
  if (!ArrayBuffer.isView(chunk)) return '';
  const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, Math.min(chunk.byteLength, maxBytesPerWrite));
  return bytes[0] === binaryStart ? '' : bytes.toString();
}
