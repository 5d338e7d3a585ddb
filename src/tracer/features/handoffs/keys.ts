// Turns channels, ids and payloads into the keys and the names that are recorded.

import { maskSecrets } from '../../../model/texts/secrets.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { makeRoom } from '../../base/refusals.ts';
import type { Links } from '../messages/links.ts';
import { createNameLimit } from '../requests/frameworkRoutes.ts';
import type { Id, Item } from './items.ts';

/** Hashing more would block the program for milliseconds. */
const maxHashedLength = 1 << 20;
const maxRemembered = 1000;
const maxNameLength = 120;
/** As a segment of a route, but a name of the user may also have capitals, as `SendMail` or `ORDERS` does. */
const word = /^(?:[a-z]{0,24}|[A-Z]{1,24}|[A-Za-z][a-z]{1,15}(?:[A-Z]{1,4}[a-z]{0,15}){0,5}|[A-Za-z]{1,16}\d(?:[a-z]{0,3}))$/;
const uuid = /[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/gi;
const mailAddress = /[^\s/:]+@[^\s/:]+/g;

/** Each becomes a number, which no name keeps. */
export function withoutMailAddresses(text: string): string {
  return text.replace(mailAddress, '00');
}

export class Keys {
  readonly #links: Links;
  readonly #library: string;
  readonly #thread: string;
  readonly #ofTexts = new Map<string, number>();
  readonly #ofObjects = new SafeWeakMap<object, number>();
  readonly #names = new Map<string, string>();
  readonly #limit = createNameLimit();
  readonly #spells: ((word: string) => boolean) | undefined;
  #objects = 0;

  /**
   * @param thread - differs between all threads of a run
   * @param spells - whether the program's source has a word; undefined with `--no-names`
   */
  constructor(links: Links, library: string, thread: string, spells: ((word: string) => boolean) | undefined) {
    this.#spells = spells;
    this.#links = links;
    this.#library = library;
    this.#thread = thread;
  }

  ofChannel({ channel, scope = '', server = '' }: Item): number {
    return this.#ofText(`${server} ${scope} ${channel}`);
  }

  ofPayload(item: Item): number {
    return this.of(item, item.payload && [item.server ?? '', ...item.payload]);
  }

  /** Of an id or a payload on the channel of an item; 0 if there is none, or it is too long. */
  of({ channel, scope = '' }: Item, parts: Id | undefined): number {
    if (parts === undefined) return 0;
    // Each part of a hash costs about as much as 500 bytes.
    let text = `${this.#library} ${scope.length} ${scope} ${channel.length} ${channel}`;
    const bytes: Uint8Array[] = [];
    for (const part of parts) {
      if (typeof part !== 'number' && part.length > maxHashedLength) return 0;
      if (typeof part === 'object') bytes.push(part);
      else text += ` ${`${part}`.length} ${part}`;
    }
    return this.#links.keyOf(text, ...bytes);
  }

  ofSubscriber(subscriber: string | object | undefined): number {
    if (subscriber === undefined) return 0;
    if (typeof subscriber === 'string') return this.#ofText(subscriber);
    if (!this.#ofObjects.has(subscriber)) this.#ofObjects.set(subscriber, this.#links.keyOf(this.#thread, `${++this.#objects}`));
    return this.#ofObjects.get(subscriber)!;
  }

  /**
   * `orders.:id.paid` for `orders.17.paid`, and `(other)` once there are too many names. With `--no-names`, the name of the library.
   * @param mayHaveData - whether to keep only the words of the source. Otherwise, any plain word stays too, as in a route.
   */
  nameOf(text: string, mayHaveData = false): string {
    const spells = this.#spells;
    if (spells === undefined) return this.#library;
    const key = `${+mayHaveData}${text}`;
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const isKept = (segment: string): boolean => (!mayHaveData && word.test(segment)) || (/^[A-Za-z]/.test(segment) && spells(segment));
    const start = maskSecrets(text, 'name').slice(0, 4 * maxNameLength);
    const segments = withoutMailAddresses(start).replace(uuid, '00').slice(0, maxNameLength);
    const normalized = segments.replace(/[^\s./:#*>${}",]+/g, (part) =>
      isKept(part) ? part : part.replace(/[^_-]+/g, (each) => (isKept(each) ? each : ':id')),
    );
    const name = this.#limit('', normalized.replaceAll('::id', ':id').replace(/:id(?:[_-]?:id)+/g, ':id')).trimStart();
    makeRoom(this.#names, maxRemembered, null);
    if (text.length <= maxNameLength) this.#names.set(key, name);
    return name;
  }

  #ofText(text: string): number {
    const known = this.#ofTexts.get(text);
    if (known !== undefined) return known;
    const key = this.#links.keyOf(this.#library, text);
    makeRoom(this.#ofTexts, maxRemembered, null);
    this.#ofTexts.set(text, key);
    return key;
  }
}
