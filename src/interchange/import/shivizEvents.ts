// Reads the events of one execution of a ShiViz log, each with its host, text and vector clock.

import { attempt } from '../../model/attempt.ts';
import { checkCount, ImportError, importLimits, lineAt, quote } from './importError.ts';

/** Events in the order of the file. */
export class ShivizEvents {
  readonly hostNames: string[] = [];
  readonly host: number[] = [];
  /** The entry of its own host in its clock. */
  readonly own: number[] = [];
  readonly texts: string[] = [];
  /** The clock of event `e` is the pairs of host and value in `entries`, from `firstEntry[e]` to `firstEntry[e + 1]`. */
  readonly firstEntry: number[] = [0];
  entries: Int32Array = new Int32Array(64);
  /** The lines that no match has covered, except blank ones, and the offset of the first. */
  readonly skipped = { count: 0, offset: 0 };
  readonly #offsets: number[] = [];
  readonly #hostIndexes = new Map<string, number>();
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  placeOf(event: number): string {
    return lineAt(this.#text, this.#offsets[event]);
  }

  /** Adds the events in a part of the text. @throws ImportError */
  read(parser: RegExp, from: number, to: number): void {
    const part = this.#text.slice(from, to);
    let [end, fields] = [0, undefined as readonly string[] | undefined];
    for (const match of part.matchAll(parser)) {
      const groups = match.groups ?? {};
      const { host = '', clock = '', event = '' } = groups;
      if (match.index > end + 1) this.#skip(from + end, from + match.index);
      end = match.index + match[0].length;
      fields ??= Object.keys(groups).filter((name) => !['host', 'clock', 'event'].includes(name));
      let text = event.trim();
      for (const name of fields) if (groups[name]?.trim()) text += ` · ${name}: ${groups[name].trim().replaceAll('\n', ' ')}`;
      this.#add(host, clock, text, from + match.index + Math.max(0, match[0].indexOf(clock)));
    }
    this.#skip(from + end, to);
  }

  /** The rest of a line with a match does not count. */
  #skip(from: number, to: number): void {
    const text = this.#text;
    let at = from;
    for (const line of text.slice(from, to).split('\n')) {
      const isWhole = (at === 0 || text[at - 1] === '\n') && (text[at + line.length] ?? '\n') === '\n';
      if (isWhole && line.trim() !== '' && this.skipped.count++ === 0) this.skipped.offset = at;
      at += line.length + 1;
    }
  }

  #add(host: string, json: string, text: string, offset: number): void {
    const event = this.#offsets.push(offset) - 1;
    checkCount(event + 1, importLimits.events, 'events');
    // TLC escapes the quotes.
    const clock = attempt(() => JSON.parse(/^\{\s*\\"/.test(json) ? json.replaceAll('\\"', '"') : json));
    const refuse = (): never => {
      throw new ImportError(this.placeOf(event), 'a vector clock such as {"a":1, "b":2}', quote(json));
    };
    if (typeof clock !== 'object' || clock === null || Array.isArray(clock)) refuse();
    let [at, own] = [this.firstEntry[event], 0];
    for (const name in clock) {
      const value: number = clock[name];
      if (!Number.isInteger(value) || value < 0 || value >= 2 ** 31) refuse();
      if (value === 0) continue;
      if (name === host) own = value;
      if (at === this.entries.length) this.#grow();
      this.entries[at++] = this.#indexOf(name);
      this.entries[at++] = value;
    }
    // The initial state of a model belongs to no host.
    if (at === this.firstEntry[event] && Object.keys(clock).length > 0) return void this.#offsets.pop();
    if (own === 0) throw new ImportError(this.placeOf(event), `an entry for its host ${quote(host)} in the clock`, quote(clock));
    this.firstEntry.push(at);
    this.host.push(this.#indexOf(host));
    this.own.push(own);
    this.texts.push(text);
  }

  #grow(): void {
    const larger = new Int32Array(this.entries.length * 2);
    larger.set(this.entries);
    this.entries = larger;
  }

  #indexOf(name: string): number {
    const known = this.#hostIndexes.get(name);
    if (known !== undefined) return known;
    checkCount(this.hostNames.length + 1, importLimits.threads, 'hosts');
    this.#hostIndexes.set(name, this.hostNames.length);
    return this.hostNames.push(name) - 1;
  }
}
