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
  /** By host + 1: the host that came after it in the last clock. */
  readonly #successors = new Int32Array(importLimits.threads + 1);
  /** By host: the last event whose clock was scanned with it. */
  readonly #lastUses = new Int32Array(importLimits.threads).fill(-1);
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
    const first = this.firstEntry[event];
    let end = this.#scanClock(json, event);
    if (end < 0) end = this.#parseClock(json, event);
    // The initial state of a model belongs to no host.
    if (end === first && json.includes('0')) return void this.#offsets.pop();
    const index = this.#hostIndexes.get(host);
    let own = 0;
    for (let at = first; at < end; at += 2) if (this.entries[at] === index) own = this.entries[at + 1];
    if (own === 0) throw new ImportError(this.placeOf(event), `an entry for its host ${quote(host)} in the clock`, quote(json));
    this.firstEntry.push(end);
    this.host.push(index!);
    this.own.push(own);
    this.texts.push(text);
  }

  /** Reads a plainly written clock of known hosts, several times faster than JSON.parse. Returns the end of its entries, or else −1. */
  #scanClock(json: string, event: number): number {
    let end = this.firstEntry[event];
    let at = 0;
    let host = -1;
    for (let sign = '{'; json[at] === sign; sign = ',') {
      at += json[at + 1] === ' ' ? 3 : 2;
      const close = json.indexOf('"', at);
      if (json[at - 1] !== '"' || close < 0 || json[close + 1] !== ':') return -1;
      // Clocks usually list their hosts in the same order.
      const usual = this.#successors[host + 1];
      const isUsual = this.hostNames[usual]?.length === close - at && json.startsWith(this.hostNames[usual], at);
      const next = isUsual ? usual : this.#hostIndexes.get(json.slice(at, close));
      if (next === undefined || this.#lastUses[next] === event) return -1;
      this.#successors[host + 1] = next;
      this.#lastUses[next] = event;
      host = next;
      let value = 0;
      for (at = close + 2; json.charCodeAt(at) >= 48 && json.charCodeAt(at) <= 57; at++) value = value * 10 + json.charCodeAt(at) - 48;
      if (value === 0 || value >= 2 ** 31) return -1;
      end = this.#addEntry(end, host, value);
    }
    return at > 0 && at === json.length - 1 && json[at] === '}' && !json.includes('\\') ? end : -1;
  }

  /** Returns the end of its entries. @throws ImportError */
  #parseClock(json: string, event: number): number {
    // TLC escapes the quotes.
    const clock = attempt(() => JSON.parse(/^\{\s*\\"/.test(json) ? json.replaceAll('\\"', '"') : json));
    const isCount = (value: unknown): boolean => Number.isInteger(value) && (value as number) >= 0 && (value as number) < 2 ** 31;
    if (typeof clock !== 'object' || clock === null || Array.isArray(clock) || !Object.values(clock).every(isCount))
      throw new ImportError(this.placeOf(event), 'a vector clock such as {"a":1, "b":2}', quote(json));
    let end = this.firstEntry[event];
    for (const name in clock) if (clock[name] > 0) end = this.#addEntry(end, this.#indexOf(name), clock[name]);
    return end;
  }

  #addEntry(at: number, host: number, value: number): number {
    if (at === this.entries.length) this.#grow();
    this.entries[at] = host;
    this.entries[at + 1] = value;
    return at + 2;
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
