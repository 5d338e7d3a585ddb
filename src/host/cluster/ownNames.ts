// Follows the names of the programs of a running cluster: those from an annotation or `process.title`, and the files that scripts run.

import { samplerPid } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { type Observation, observationKinds, observationTypes } from '../../model/facts/observations.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import { isRound, wordsOf } from '../../model/texts/copyNames.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import { listSegments } from '../runFolder/runFolder.ts';
import { SegmentTail } from '../runFolder/segmentTail.ts';
import { isRunning } from '../runFolder/writers.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { namesFile } from './resolveScript.ts';

/** These limits keep a line of output cheap. A program names itself at its start. */
const maxRecordBytes = 1 << 20;
const maxProcessesOfCommand = 8;

export class OwnNames {
  readonly #folder: string;
  readonly #given: readonly string[];
  readonly #lines: readonly string[];
  /** By the path of its first segment. */
  readonly #processes = new Map<string, NamedProcess>();

  /** `folder`: that of the run. `given`: the names of the commands in `lines`. */
  constructor(folder: string, given: readonly string[], lines: readonly string[]) {
    this.#lines = lines;
    this.#folder = folder;
    this.#given = given;
  }

  /** By the position of a command. As in the picture, a name that several programs have does not count. Never throws. */
  nameOf(start: number): string {
    const given = this.#given[start]!;
    const own = this.#read(start);
    if (own === '') return given;
    const others = this.#given.map((_, at) => (at === start ? '' : this.#read(at)));
    const [file, label = ''] = given.split(' ');
    // The first copy of a program may have a name that the others are about to take too.
    const isDistinct =
      own.includes(label) ||
      (isRound(label) && /\d$/.test(own)) ||
      this.#given.every((each, at) => at === start || each.split(' ')[0] !== file || others[at] !== '');
    return isDistinct && !others.includes(own) && !this.#given.includes(own) ? own : given;
  }

  close(): void {
    for (const each of this.#processes.values()) each.close();
  }

  /** The program of a command is its first process with code of the user, and so not npm. A script can run several in turn. */
  #read(start: number): string {
    const isScript = !namesFile(wordsOf(this.#lines[start]!));
    const all = (): readonly NamedProcess[] => [...this.#processes.values()].filter((each) => each.start === start && each.hasUserCode);
    const find = (): NamedProcess | undefined => all().find(({ pid }) => !isScript || isRunning(pid));
    const known = find();
    valueOrNull(() => (known === undefined ? this.#readAll(start) : known.read()));
    const { name = '', title = '', file = '', ports = [] } = known ?? find() ?? all().at(-1) ?? {};
    const ofFile = isScript && file !== '' ? this.#given[start]!.replace(/^\S+/, () => file.replace(/\.[cm]?[jt]sx?$/, '')) : '';
    return name || title || (ofFile === this.#given[start] ? '' : ofFile) || this.#nameAfterPort(start, ports);
  }

  /** Before a command runs, a timeout among its arguments looks like a port. Empty if its name is no such number. */
  #nameAfterPort(start: number, ports: readonly string[]): string {
    const [file, label = ''] = this.#given[start]!.split(' ');
    const copies = this.#given.filter((each) => each.split(' ')[0] === file);
    const isQuantity = copies.every((each) => isRound(each.split(' ')[1] ?? '')) && ports.length === 1 && !label.endsWith(ports[0]!);
    if (!isQuantity) return '';
    const isGiven = wordsOf(this.#lines[start]!).some((word) => word.split('=').at(-1) === ports[0]);
    return `${file} ${isGiven ? '' : ':'}${ports[0]}`;
  }

  #readAll(start: number): void {
    const firsts = listSegments(this.#folder).filter(({ pid, threadId, fileIndex }) => pid !== samplerPid && threadId + fileIndex === 0);
    for (const { path, pid } of firsts)
      if (this.#processes.size < maxProcessesOfCommand * this.#given.length)
        entryOf(this.#processes, path, () => new NamedProcess(path, pid));
    for (const each of this.#processes.values()) if ((each.start ?? start) === start) each.read();
  }
}

class NamedProcess {
  /** The position of its command. */
  start: number | undefined;
  hasUserCode = false;
  name = '';
  title = '';
  file = '';
  /** Those that it has chosen itself. */
  readonly ports: string[] = [];
  readonly pid: number;
  #tail: SegmentTail | null;
  #room = maxRecordBytes;
  readonly #reader = new RecordReader();
  readonly #visitor: Records = {
    ...ignoredRecords,
    thread: (header) => {
      this.file ||= cleanText((JSON.parse(header) as { readonly name: string }).name);
    },
    observation: (_time, code, _site, values) => {
      const kind = observationKinds[code];
      if (kind === 'userFile') this.hasUserCode = true;
      if (kind === 'trait' || kind === 'processTitle' || kind === 'annotation' || kind === 'listening')
        this.#take(observationTypes[kind].fields.decode(values, { site: Number, promise: Number }, { kind }) as Observation);
    },
  };

  constructor(path: string, pid: number) {
    this.pid = pid;
    this.#tail = new SegmentTail(path);
  }

  read(): void {
    for (const { payload } of this.#tail?.read(this.#room).frames ?? [])
      this.#room -= this.#reader.read(payload, this.#visitor, 0, payload.length);
    if (this.#room <= 0) this.close();
  }

  close(): void {
    this.#tail?.close();
    this.#tail = null;
  }

  #take(fact: Observation): void {
    if (fact.kind === 'trait' && fact.key === 'start') this.start = Number(fact.value);
    if (fact.kind === 'trait' && fact.key === 'entry') this.file = cleanText(fact.value);
    const port = fact.kind === 'listening' && !fact.isAssigned ? /:(\d+)$/.exec(fact.address)?.[1] : undefined;
    if (port !== undefined && !this.ports.includes(port)) this.ports.push(port);
    if (fact.kind === 'processTitle') this.title = cleanText(fact.title);
    if (fact.kind === 'annotation' && fact.isThread) this.name ||= cleanText(fact.node);
  }
}
