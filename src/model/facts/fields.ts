// Named, typed fields, and how they become the list of values in a record.
//
// The position of a field is its place in that list, and the position of a name in a list of names is its code. So only append.
// A reader ignores values that it has no field for, and gives a field without a value 0, false or an empty text.

/** What each type of field holds. A list of names is a type too. */
interface ValueOf {
  /** An integer from 0 to 2⁵². */
  readonly number: number;
  readonly flag: boolean;
  readonly text: string;
  /** In the tracer the id of a site, in a trace its source. 0 if unknown. */
  readonly site: number;
  /** Nanoseconds since the start of the run. 0 if unknown. */
  readonly time: number;
  /** Identifies a promise within its thread. 0 if there is none. */
  readonly promise: number;
  /** All remaining values, so no field can follow it. {@link Fields.encode} does not write it. */
  readonly numbers: readonly number[];
}

export type FieldTypes = Readonly<Record<string, keyof ValueOf | readonly string[]>>;

export type Values<Types extends FieldTypes> = {
  readonly [Name in keyof Types]: Types[Name] extends readonly string[] ? Types[Name][number] : ValueOf[Types[Name] & keyof ValueOf];
};

export type StoredValue = number | string;

/** How a reader converts the ids in a record. */
export type Ids = Readonly<Record<'site' | 'promise', (id: number) => number>>;

/** So that every record fits into the buffer. */
const maxTextUnits = 4096;
// Captured at startup, because the traced program may replace it.
const OriginalArray = Array;

/** Uses no iterator and no method of arrays while it encodes, because the traced program may have replaced them. */
export class Fields {
  readonly names: readonly string[];
  readonly types: readonly FieldTypes[string][];
  readonly #positions: Record<string, number | undefined> = Object.create(null);

  constructor(types: FieldTypes) {
    this.names = Object.keys(types);
    this.types = Object.values(types);
    for (let at = 0; at < this.names.length; at++) this.#positions[this.names[at]!] = at;
  }

  /** Omits the values after the last one that is set. */
  encode(values: object): readonly StoredValue[] {
    let stored: StoredValue[] | undefined;
    // From the end, because growing and shortening an array take longer than all the rest.
    for (let at = this.names.length - 1; at >= 0; at--) {
      const type = this.types[at]!;
      const given = (values as Readonly<Record<string, unknown>>)[this.names[at]!];
      const value = encodeValue(type, given);
      if (value) stored ??= new OriginalArray<StoredValue>(at + 1);
      if (stored !== undefined) stored[at] = value;
    }
    return stored ?? [];
  }

  /** As {@link encode}, but faster for a plain object that has few of many fields. */
  encodeSparse(values: object): readonly StoredValue[] {
    const stored: StoredValue[] = [];
    for (const name in values) {
      const at = this.#positions[name];
      if (at === undefined) continue;
      const value = encodeValue(this.types[at]!, (values as Readonly<Record<string, unknown>>)[name]);
      if (!value) continue;
      while (stored.length < at) stored[stored.length] = 0;
      stored[at] = value;
    }
    return stored;
  }

  /** Adds all fields to `into`. A name that this release does not know is undefined. */
  decode<Into extends object>(stored: readonly StoredValue[], ids: Ids, into: Into): Into {
    const fields = into as Record<string, unknown>;
    for (let at = 0; at < this.names.length; at++) {
      const type = this.types[at]!;
      fields[this.names[at]!] = type === 'numbers' ? stored.slice(at).map(numberOf) : decodeValue(type, stored[at], ids);
    }
    return into;
  }

  /** Whether {@link decode} gives a name for each field whose type is a list of names. */
  knowsNames(stored: readonly StoredValue[]): boolean {
    for (let at = 0; at < this.types.length; at++) {
      const type = this.types[at]!;
      if (typeof type !== 'string' && type[numberOf(stored[at]) - 1] === undefined) return false;
    }
    return true;
  }

  /** Adds only the fields that are set. */
  decodeSparse(stored: readonly StoredValue[], ids: Ids, into: object = {}): object {
    const fields = into as Record<string, unknown>;
    for (let at = 0; at < stored.length && at < this.names.length; at++) {
      const value = stored[at] && decodeValue(this.types[at]!, stored[at], ids);
      if (value) fields[this.names[at]!] = value;
    }
    return fields;
  }
}

function encodeValue(type: FieldTypes[string], given: unknown): StoredValue {
  if (typeof type !== 'string') return codeIn(type, given);
  return typeof given === 'string' ? shortened(given) : +(given ?? 0);
}

function shortened(text: string): string {
  return text.length > maxTextUnits ? text.slice(0, maxTextUnits) : text;
}

/** From 1, because 0 means that the field is not set. */
export function codeIn(names: readonly string[], name: unknown): number {
  for (let at = 0; at < names.length; at++) if (names[at] === name) return at + 1;
  return 0;
}

export function numberOf(stored: StoredValue | undefined): number {
  return typeof stored === 'number' ? stored : 0;
}

function decodeValue(type: FieldTypes[string], stored: StoredValue | undefined, ids: Ids): unknown {
  if (type === 'text') return typeof stored === 'string' ? stored : '';
  const number = numberOf(stored);
  if (typeof type !== 'string') return type[number - 1];
  if (type === 'site' || type === 'promise') return ids[type](number);
  return type === 'flag' ? number !== 0 : number;
}

/** The most UTF-16 code units that stored values need in a record, at three bytes each. */
export function unitsOf(stored: readonly StoredValue[]): number {
  let units = 0;
  for (let at = 0; at < stored.length; at++) units += 3 + (typeof stored[at] === 'string' ? (stored[at] as string).length : 0);
  return units;
}
