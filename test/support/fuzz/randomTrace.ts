// Creates random traces: sequences of a few records that repeat many times, with small, growing or very large numbers in their fields.
// Repetition shows what takes more than linear time, and large numbers what trusts the file.

import { type FieldType, type RecordName, recordLayouts } from '../../../src/model/wire/opcodes.ts';
import { encodeUtf8 } from '../../../src/model/wire/utf8.ts';
import { type Random, randomFrom } from './random.ts';
import { type FieldValue, type RawRecord, RecordBytes } from './recordFormat.ts';
import { endedManifest, threadRecord, traceBytes } from './traceBytes.ts';

/** A record that differs in each repetition. */
type Template = (repetition: number) => RawRecord;

const large = [127, 128, 65_535, 2 ** 31 - 1, 2 ** 31, 2 ** 32, 2 ** 40, 2 ** 53 - 1, 2 ** 55];
const texts = [
  '',
  'a',
  'Timeout',
  'TickObject',
  'FSREQCALLBACK',
  'TCPSERVERWRAP',
  'TCPWRAP',
  'HTTPINCOMINGMESSAGE',
  'node app.js',
  'SIGKILL',
];
const keys = [
  (n: number) => `1.${n}a`,
  (n: number) => `1.${n}b`,
  (n: number) => `${n}p`,
  (n: number) => `${n}c`,
  () => '0 channel',
  (n: number) => `1.1.1.1:${n}>1.1.1.1:2`,
  (n: number) => `1.1.1.1:2>1.1.1.1:${n}`,
  (n: number) => `client ${n}-${n + 5} /socket`,
  (n: number) => `server 1.${n + 1} /socket`,
  (n: number) => `1.${n}p own 9.70`,
];
/** These often make a trace end early. */
const rare: ReadonlySet<RecordName> = new Set(['thread', 'end', 'padding', 'checkpoint', 'sampler', 'samplerEnd']);
const common = (Object.keys(recordLayouts) as RecordName[]).filter((name) => !rare.has(name));

function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[random(items.length)];
}

/** Most numbers are small, because these refer to records that exist. */
function randomNumber(random: Random): (repetition: number) => number {
  const value = random(4);
  switch (random(12)) {
    case 0:
      return (repetition) => repetition;
    case 1:
      return (repetition) => repetition + value;
    case 2:
      return (repetition) => repetition * 2 + value;
    case 3: {
      const number = random(4) === 0 ? pick(random, large) : random(100_000);
      return () => number;
    }
    case 4: {
      const every = 2 + random(100);
      return (repetition) => (repetition % every === 0 ? 1 : 0);
    }
    default:
      return () => value;
  }
}

function randomField(random: Random, type: FieldType): (repetition: number) => FieldValue {
  const number = randomNumber(random);
  switch (type) {
    case 'time':
    case 'rounded':
    case 'unsigned':
      return number;
    case 'signed': {
      const sign = random(3) === 0 ? -1 : 1;
      return (repetition) => sign * number(repetition);
    }
    case 'byte': {
      const byte = random(20) === 0 ? random(256) : random(17);
      return () => byte;
    }
    case 'text': {
      const key = pick(random, random(2) === 0 ? keys : texts.map((text) => () => text));
      return (repetition) => key(number(repetition));
    }
    case 'ids': {
      const ids = Array.from({ length: random(4) }, () => randomNumber(random));
      return (repetition) => ids.map((id) => id(repetition));
    }
    case 'values': {
      const values = Array.from({ length: random(6) }, () => (random(4) === 0 ? () => pick(random, texts) : randomNumber(random)));
      return (repetition) => values.map((value) => value(repetition));
    }
    case 'sites': {
      const name = pick(random, texts);
      return (repetition) => [[random(10), name, 1 + (repetition % 50), 1, [random(15), random(11), random(6), name, name, name, name]]];
    }
  }
}

function randomTemplate(random: Random): Template {
  const name = pick(random, random(30) === 0 ? [...rare] : common);
  const types = recordLayouts[name].fields;
  const fields = types.map((type) => randomField(random, type));
  // Most records follow the previous one closely.
  if ((types[0] === 'time' || types[0] === 'unsigned') && random(4) > 0) fields[0] = () => 1;
  return (repetition) => [name, ...fields.map((field) => field(repetition))];
}

/** Definitions that other records refer to. */
function addDefinitions(records: RecordBytes): void {
  const sites = ['f', 'g', 'setInterval'].flatMap((name, line) => [0, 1, 2, 3, 4, 5].map((kind) => [kind, name, line + 1, 1]));
  records.add(['sourceFile', '/app/app.ts', sites]);
  for (const text of texts) records.add(['string', text]);
}

function addRandomRecords(records: RecordBytes, random: Random, maxBytes: number): void {
  const phases = 1 + random(3);
  for (let phase = 1; phase <= phases; phase++) {
    const templates = Array.from({ length: 1 + random(6) }, () => randomTemplate(random));
    const end = (maxBytes * phase) / phases;
    for (let repetition = 0; records.length < end; repetition++) for (const template of templates) records.add(template(repetition));
  }
}

/** One to three threads with random records, and sometimes thousands of copies of the last one. */
export function randomTrace(seed: number, maxBytes: number): Uint8Array {
  const random = randomFrom(seed);
  const count = 1 + random(3);
  const hasCopies = random(8) === 0;
  const bytesPerThread = hasCopies ? 1 + random(300) : maxBytes / count;
  const threads = Array.from({ length: count }, (_, thread) => {
    const records = new RecordBytes();
    if (thread > 0 && random(6) === 0) records.add(['sampler', '{"everyMs":50}']);
    else records.add(threadRecord({ pid: 1 + random(2), threadId: thread, startNs: random(3), osThread: thread + 1 }));
    if (!hasCopies) addDefinitions(records);
    addRandomRecords(records, random, bytesPerThread);
    return random(2) === 0 ? records : records.add(['end', 1, 0, 0]);
  });
  if (hasCopies) threads.push(...copies(random, bytesPerThread, maxBytes));
  return traceBytes(threads, endedManifest);
}

function copies(random: Random, bytesPerThread: number, maxBytes: number): RecordBytes[] {
  const pid = randomNumber(random);
  const threadId = randomNumber(random);
  const startNs = randomNumber(random);
  const seed = random(1000);
  return Array.from({ length: maxBytes / (bytesPerThread + encodeUtf8(JSON.stringify(threadRecord())).length + 32) }, (_, thread) => {
    const records = new RecordBytes().add(threadRecord({ pid: pid(thread), threadId: threadId(thread), startNs: startNs(thread) }));
    addRandomRecords(records, randomFrom(seed), bytesPerThread);
    return records;
  });
}
