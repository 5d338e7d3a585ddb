// Chooses the name of a message among its fields, and records it with the values that the user has asked for. No other content is kept.

import type { ChosenFields } from '../../../../model/contract/chosenFields.ts';
import type { RecordedOrigin } from '../../../../model/kinds/nameOrigins.ts';
import { maskSecrets } from '../../../../model/texts/secrets.ts';
import { maxNameLength, maxSeenFields, type NodeState } from '../../../../model/trace/nodes.ts';
import { Budget } from '../../../base/budget.ts';
import { createObject } from '../../../base/intrinsics.ts';
import { refuse } from '../../../base/refusals.ts';
import type { Recorder } from '../../../recording/recorder.ts';
import { type Field, Fields, noRank } from './fields.ts';
import { firstWordOf, isShortWord, KnownNames, keywordOf, type Spelling, spelledName } from './nameTexts.ts';
import type { Senders } from './senders.ts';

export type NameRecorder = Pick<Recorder, 'hasFullDetail' | 'observe' | 'intern' | 'nameMessage' | 'announceMessage'> & {
  readonly clock: { readonly time: number };
};

/** An array that starts with so many texts is a list of data. */
export const textsOfList = 3;
/** Where a field is: at the top level, in an envelope such as `body`, or in another object. Each adds this to the rank of the field. */
export const places = { top: 0, envelope: 40, elsewhere: 99 } as const;
/** Added to the rank of a number, or of two words. */
const weakRank = 20;
/** A larger number is no code of a type. */
const maxCode = 999;

// Captured at startup, because the program may replace them.
const { stringify } = JSON;
const { isFinite: isFiniteNumber, isInteger } = Number;

/** For each message: the readers {@link offer} its fields, {@link chosen} returns its name, and {@link record} ends it. */
export class MessageNames {
  readonly fields: Fields;
  /** Further sources of names. Like a field, each has its own values. */
  readonly firstElements: KnownNames;
  readonly keywords: KnownNames;
  readonly events: KnownNames;
  readonly functions: KnownNames;
  /** Whether the user has chosen fields, which may be anywhere in a message. */
  readonly hasChosenFields: boolean;
  /** A field that comes later in a serialized message is not found. */
  readonly headBytes: number;
  /** Undefined if stacks can't be read. */
  senders: Senders | undefined;
  /** False in a simulation, whose stored schedules have no names from forms, cases, answers and texts that are not in capitals. */
  readsForms = true;
  /** Set while the body of an HTTP message is read. */
  body: 'request' | 'form' | 'answer' | undefined;
  /** Of that body: the first value that is a case of a request, or an answer. See {@link isWord}. */
  word = '';
  readonly #recorder: NameRecorder;
  readonly #topics = new KnownNames(null);
  readonly #words = new KnownNames(null);
  readonly #texts: KnownNames;
  /** The names of which one message has been searched for likely values. */
  readonly #searched: Record<string, true> = createObject(null);
  readonly spelling: Spelling;
  readonly #valueFields: readonly string[];
  /** Reading an HTTP body takes about 3 µs, and most servers have only bodies without names. */
  readonly #namelessBodies = new Budget(5000, 1e6);
  #seenFields = 0;
  // Of the current message.
  #name = '';
  #rank = noRank;
  /** The last name that was made of a number. */
  #code = '';
  #origin: RecordedOrigin | undefined;
  #values: ({ readonly json: string; readonly place: number } | undefined)[] | undefined;

  constructor(recorder: NameRecorder, spelling: Spelling, chosen: ChosenFields = {}) {
    this.#recorder = recorder;
    this.spelling = spelling;
    this.fields = new Fields(chosen, spelling);
    this.firstElements = new KnownNames(spelling);
    this.keywords = new KnownNames(spelling);
    this.events = new KnownNames(spelling);
    this.functions = new KnownNames(spelling);
    const userSpells = (text: string): boolean => spelling.userSpells(text) && spelling.userHasMessage?.(text) !== false;
    this.#texts = new KnownNames({ spells: userSpells, userSpells });
    // The protocol spells this one.
    this.events.add('ack');
    this.#valueFields = chosen.valueFields ?? [];
    this.hasChosenFields = chosen.nameField !== undefined || this.#valueFields.length > 0;
    this.headBytes = this.hasChosenFields ? 4096 : 256;
  }

  get readsBodies(): boolean {
    return this.hasChosenFields || this.#namelessBodies.hasRoom(this.#recorder.clock.time);
  }

  noteNamelessBody(): void {
    this.#namelessBodies.take(this.#recorder.clock.time);
  }

  /** False at level `watch`, unless the user has chosen fields. Only the top level of a message is read then. */
  get isThorough(): boolean {
    return this.#recorder.hasFullDetail || this.hasChosenFields;
  }

  /** Forgets what was offered. */
  begin(): void {
    this.#name = '';
    this.#rank = noRank;
    this.#origin = this.#values = this.body = undefined;
    this.word = '';
  }

  /** Whether {@link offer} needs the value. */
  reads(field: Field, place: number): boolean {
    return field.isRead || field.isNew || this.#mayBeCase(place);
  }

  /** Whether the value of a field may tell the requests of one route apart. */
  #mayBeCase(place: number): boolean {
    return this.body !== undefined && this.body !== 'answer' && place === places.top && this.word === '';
  }

  /**
   * Whether a text says what a body means, whatever its `key` is. The user's code must spell it. A request needs a word in capitals that is
   * also compared, because its other fields are input. For an answer, one of the two is enough.
   */
  isWord(key: string, text: string): boolean {
    const { spelling } = this;
    const isKeyword = keywordOf(text) === text;
    if (!isShortWord(text) || (this.body !== 'answer' && !isKeyword)) return false;
    const isCompared = (): boolean => spelling.userCompares?.(text) === true || (key !== '' && spelling.userCompares?.(key) === true);
    return ((this.body === 'answer' && isKeyword) || isCompared()) && spelling.userSpells(text) && this.#words.add(text);
  }

  /**
   * The name of a message that is a text: a short word that the user's code has as a message, or else its first word if that code compares
   * with it. The first word of prose would also be found in most sources. Empty if it has none.
   */
  ofText(text: string): string {
    // One letter may be a byte of data.
    if (!this.readsForms || text.length < 2) return '';
    if (isShortWord(text) && this.#texts.accepts(text)) return text;
    const word = firstWordOf(text);
    const isCase = word !== text && isShortWord(word) && this.spelling.userCompares?.(word) === true;
    return isCase && this.#texts.accepts(word) ? word : '';
  }

  /** True once for each name. */
  isFirstNamed(name: string): boolean {
    if (name === '' || this.#searched[name] || !this.#recorder.hasFullDetail) return false;
    this.#searched[name] = true;
    return true;
  }

  /** Only for the list of likely values. The value is not recorded. */
  offerData(field: Field, value: unknown): void {
    if (field.mayBeOffered && value !== undefined && this.spelling.userSpells(field.key)) this.#recordData(field, value);
  }

  /** Offers a number of a text message, whose field the tracer has named. */
  offerNumber(field: Field, value: number): void {
    if (field.position >= 0) this.#keepValue(field.position, value, places.top);
    if (field.mayBeOffered) this.#recordData(field, value);
  }

  /** `value`: undefined if it is no scalar, or was not read. Returns true if the other fields of the message are not needed. */
  offer(field: Field, value: NodeState[string] | undefined, place: number): boolean {
    const isNew = field.isNew && (place < places.elsewhere || field.rank === 0);
    if (isNew && this.#recordKey(field) && field.mayBeOffered) this.#recordData(field, value);
    if (value === undefined) return false;
    if (field.position >= 0) this.#keepValue(field.position, value, place);
    if (typeof value === 'number') {
      const rank = field.rank === 0 ? 0 : field.rank + place + weakRank;
      const name = rank < this.#rank && isInteger(value) && value >= 0 && value <= maxCode ? `${field.key} ${value}` : '';
      if (name !== '' && name.length <= maxNameLength && field.names.add(name)) {
        this.#choose(name, rank);
        this.#code = rank === 0 ? '' : name;
      }
    }
    if (typeof value !== 'string') return false;
    const mayBeWord = this.#mayBeCase(place) && field.rank === noRank && field.isPlain;
    if (mayBeWord && this.isWord(field.key, value)) this.word = value;
    const isKnown = field.names.has(value);
    const own = field.isEnvelope && field.rank === noRank && value === keywordOf(value) ? weakRank : field.rank;
    const rank = own === 0 ? 0 : own + place + (value.includes(' ') ? weakRank : 0);
    if (rank < this.#rank && (isKnown || field.names.accepts(value, 1))) this.#choose(value, rank);
    // The first message with each name is read to its end, for the keys of its fields.
    return isKnown && rank === 1 && !this.hasChosenFields && this.body !== 'form';
  }

  /** The name in the fields that were offered; empty if there is none. `topLevel`: a name that only one at the top level replaces. */
  chosen(topLevel = ''): string {
    return topLevel !== '' && this.#rank >= places.envelope ? topLevel : this.#name;
  }

  /** Whether a call of this name is an envelope of its argument: `['msg', {…}]` says no more than `{ msg: {…} }`. */
  isEnvelope(call: string): boolean {
    return this.isThorough && this.fields.of(call).isEnvelope;
  }

  /** Returns a name that a protocol defines, unless `--name-field` has found one. */
  byProtocol(name: string): string {
    if (this.#rank === 0) return this.#name;
    this.#origin = 'protocol';
    return name;
  }

  /** Returns the name of a packet that only opens its connection or keeps it alive. */
  asHandshake(name: string): string {
    this.#origin = 'handshake';
    return name;
  }

  /** `prefix` and the spelled parts of a topic or a channel. Empty if it has no word, if it is too long, or if there are too many. */
  ofTopic(prefix: string, topic: string): string {
    const words = spelledName(topic, this.spelling);
    const name = prefix + words;
    return words !== '' && name.length <= maxNameLength && this.#topics.add(name) ? name : '';
  }

  /** Whether the code that sends a message may say more than this name: it is empty, or made of a number. */
  isPoor(name: string): boolean {
    return name === '' || name === this.#code;
  }

  /** Returns `name`, and if it is poor, with the calls that send the current message. `socket`: see `Senders.path`. */
  orSender(name: string, bytes: number, socket?: object): string {
    return this.isPoor(name) ? this.withPath(name, this.pathOfSender(bytes, socket)) : name;
  }

  pathOfSender(bytes: number, socket?: object): string {
    return this.#recorder.hasFullDetail ? (this.senders?.path(bytes, socket) ?? '') : '';
  }

  /** Returns the text to record. */
  withPath(name: string, path: string): string {
    if (path === '') return name;
    this.#origin = 'sender';
    return `${name}|${path}`;
  }

  /** To be called after the record of a send or write. `end`: of the message within the write; 0 if both end together. */
  record(name: string, end: number, endpoint = 0): void {
    if (this.#hasMoreThan(name)) this.#recorder.observe('messageName', 0, { ...this.#describe(name), end, endpoint }, true);
    else if (name !== '') this.#recorder.nameMessage(name, end);
    this.begin();
  }

  /** As {@link record}, before the send. */
  announce(name: string, endpoint: number): void {
    if (this.#hasMoreThan(name)) this.#recorder.observe('messageAhead', 0, { ...this.#describe(name), endpoint, isTimed: true });
    else this.#recorder.announceMessage(endpoint, name);
    this.begin();
  }

  /** Ends a message that has a record of another kind. Returns its values as JSON, or an empty text. */
  takeValues(): string {
    const json = this.#valuesAsJson();
    this.begin();
    return json;
  }

  #hasMoreThan(name: string): boolean {
    return this.#values !== undefined || (name !== '' && this.#origin !== undefined);
  }

  /** An origin that is not set stands for the content. */
  #describe(name: string): { readonly name: number; readonly origin: RecordedOrigin; readonly values: string } {
    return { name: name === '' ? 0 : this.#recorder.intern(name), origin: this.#origin!, values: this.#valuesAsJson() };
  }

  #choose(name: string, rank: number): void {
    this.#name = name;
    this.#rank = rank;
  }

  /** Returns whether it was recorded. */
  #recordKey(field: Field): boolean {
    if (!this.#recorder.hasFullDetail && field.rank !== 0) return false;
    field.isNew = false;
    // The keys of a dictionary are data. A key that is read is one of the tracer's own words, or the user has named it.
    if (this.#seenFields === maxSeenFields) return refuse('details') ?? false;
    if (!(field.isRead || this.spelling.userSpells(field.key))) return false;
    this.#seenFields++;
    this.#recorder.observe('messageField', 0, { name: field.key }, true);
    return true;
  }

  /** A larger number is a port, an id or a time, and says little on an arrow. */
  #recordData(field: Field, value: unknown): void {
    const isFlag = typeof value === 'boolean';
    field.mayBeOffered = false;
    if (isFlag || (typeof value === 'number' && isInteger(value) && value >= -1 && value <= maxCode))
      this.#recorder.observe('messageData', 0, { name: field.key, isFlag }, true);
  }

  /** Of several fields with one key, the first that is nearest to the top level counts. */
  #keepValue(position: number, value: NodeState[string], place: number): void {
    if (typeof value === 'string' ? value.length > maxNameLength : typeof value === 'number' && !isFiniteNumber(value)) return;
    this.#values ??= [];
    if (place < (this.#values[position]?.place ?? Infinity))
      this.#values[position] = { json: stringify(typeof value === 'string' ? maskSecrets(value) : value), place };
  }

  #valuesAsJson(): string {
    const values = this.#values;
    if (values === undefined) return '';
    let json = '';
    for (let at = 0; at < values.length; at++)
      if (values[at] !== undefined) json += `${json === '' ? '' : ','}${stringify(this.#valueFields[at])}:${values[at]!.json}`;
    return `{${json}}`;
  }
}
