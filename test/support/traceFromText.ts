// Builds traces from text drawings: one line per thread, one token per event. The column of a token is its time in microseconds.
//
//   A: a1  send(m)   spawn(C)           join(C)        a thread must be spawned before its first token
//   B:            recv(m)  b1           exit
//
//   word            a mark                               send(m) recv(m)   both sides of message m
//   spawn(B)        starts thread B                      join(B)           sees the exit of thread B
//   enter(f) exit(f)    the body of async function f     await(f) resume(f)    f awaits a value
//   await(f,g)      f awaits the promise of g            exit              the thread ends normally
//   throw(f)        the body of f throws                 unhandled         Node reports an unhandled rejection
//   return(f,p)     f returns promise p                  await(f,thenable) f awaits a thenable that is not a promise
//   promise(p)      creates promise p                    promise(p,q)      creates p, derived from q
//   settle(p)       settles p, or the promise of f       react(p) reacted(p)   the reaction that settles p
//   init(t,Timeout) creates async resource t             before(t) after(t)    a callback of t
//   cancel(t)       cancels t                            call(then)        user code creates the next promise or resource
//   all(p,q,r)      p is Promise.all of q and r

import type { RunManifest } from '../../src/model/contract/launch.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { aggregateModes, codeOf, markKinds, transports } from '../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../src/model/wire/recordWriter.ts';
import { replay, type SegmentInput } from '../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from './recordStream.ts';

interface Token {
  readonly timeNs: number;
  readonly word: string;
  readonly names: readonly string[];
}

/** All threads belong to one process; the first is the main thread. @throws Error if a token names an unknown thread */
export function traceFromText(drawing: string, ended?: RunManifest['ended']): Trace {
  return replay(ended === undefined ? testManifest : { ...testManifest, ended }, segmentsFromText(drawing));
}

/** As {@link traceFromText}. */
export function segmentsFromText(drawing: string): readonly SegmentInput[] {
  const lines = drawing.split('\n').filter((line) => line.trim() !== '');
  const names = lines.map((line) => line.slice(0, line.indexOf(':')).trim());
  return lines.map((line, threadId) => {
    const tokens = readTokens(line);
    const header = { threadId, name: names[threadId], startNs: Math.max(0, (tokens[0]?.timeNs ?? 0) - 500) };
    return segmentOf(header, (records) => new DrawnThread(records, names).write(tokens));
  });
}

/** Returns the event of the mark with this text. @throws Error if there is none */
export function eventAt(trace: Trace, label: string): number {
  for (let event = 0; event < trace.events.count; event++) {
    if (trace.strings[trace.events.name[event]] === label) return event;
  }
  throw new Error(`no event is named ${label}`);
}

function readTokens(line: string): readonly Token[] {
  const tokens: Token[] = [];
  for (const match of line.slice(line.indexOf(':') + 1).matchAll(/(\w+)(?:\(([^)]*)\))?/g)) {
    const timeNs = (line.indexOf(':') + 1 + match.index) * 1000;
    tokens.push({ timeNs, word: match[1], names: match[2]?.split(',').map((name) => name.trim()) ?? [] });
  }
  return tokens;
}

class DrawnThread {
  readonly #records: RecordWriter;
  readonly #threads: readonly string[];
  readonly #coroutines: string[] = ['', 'root'];
  readonly #promises: string[] = [''];
  /** By async id. */
  readonly #resources: string[] = ['', 'root'];
  #strings = 0;
  #endpoints = 0;

  constructor(records: RecordWriter, threads: readonly string[]) {
    this.#records = records;
    this.#threads = threads;
  }

  write(tokens: readonly Token[]): void {
    const namesOf = (wanted: string): readonly string[] => [
      ...new Set(tokens.filter(({ word }) => word === wanted).flatMap(({ names }) => names)),
    ];
    const functions = namesOf('enter');
    const sites = [
      ...functions.flatMap((name, index) => [site('async function', name, index * 10 + 1), site('await', name, index * 10 + 2)]),
      ...namesOf('call').map((name, index) => site('call', name, index * 10 + 3)),
    ];
    this.#records.sourceFile('/app/app.ts', sites);
    for (const token of tokens) this.#token(token, sites.findIndex(({ name }) => name === token.names[0]) + 1);
  }

  #token({ timeNs, word, names }: Token, siteId: number): void {
    const [name = '', awaited] = names;
    const records = this.#records;
    const task = this.#coroutines.lastIndexOf(name);
    switch (word) {
      case 'send':
        return records.send(timeNs, this.#endpoint(`${name}a`), 1, []);
      case 'recv':
        return records.receive(timeNs, this.#endpoint(`${name}b`), 1, []);
      case 'spawn':
        return records.spawnThread(timeNs, this.#thread(name), name);
      case 'join':
        return records.threadExited(timeNs, this.#thread(name), 0);
      case 'enter':
        records.promise(0);
        this.#promises.push(name);
        this.#coroutines.push(name);
        return records.enter(timeNs, siteId);
      case 'await':
        return records.suspend(timeNs, task, siteId + 1, awaited === undefined ? 0 : this.#promises.lastIndexOf(awaited));
      case 'resume':
        return records.resume(timeNs, task);
      case 'exit':
        if (name === '') return records.end(timeNs, 0, 0);
        records.exit(timeNs, task);
        return records.settle(timeNs, this.#promises.lastIndexOf(name));
      case 'throw':
        records.throwing(task);
        records.exit(timeNs, task);
        return records.settle(timeNs, this.#promises.lastIndexOf(name));
      case 'return':
        records.returnPromise(task, this.#promises.lastIndexOf(awaited));
        return records.exit(timeNs, task);
      case 'all':
        for (const member of ['', ...names.slice(1)]) records.promise(member === '' ? 0 : this.#promises.lastIndexOf(member));
        this.#promises.push(name, ...names.slice(1).map((member) => `${member} in ${name}`));
        return records.aggregate(codeOf(aggregateModes, 'all'), this.#promises.lastIndexOf(name), names.length - 1);
      case 'unhandled':
        return records.mark(timeNs, codeOf(markKinds, 'unhandledRejection'), 'Error: boom');
      default:
        return name === '' ? records.mark(timeNs, 0, word) : this.#callbackToken({ timeNs, word, names }, siteId);
    }
  }

  #callbackToken({ timeNs, word, names: [name, other = ''] }: Token, siteId: number): void {
    const records = this.#records;
    const [promise, asyncId] = [this.#promises.lastIndexOf(name), this.#resources.lastIndexOf(name)];
    switch (word) {
      case 'call':
        return records.createdAt(siteId);
      case 'promise':
        this.#promises.push(name);
        return records.promise(this.#promises.lastIndexOf(other));
      case 'settle':
        return records.settle(timeNs, promise);
      case 'react':
        return records.reactionStart(timeNs, promise);
      case 'reacted':
        return records.reactionEnd(timeNs, promise);
      case 'init':
        records.string(other);
        return records.asyncInit(timeNs, this.#resources.push(name) - 1, ++this.#strings, 1);
      case 'before':
        return records.asyncBefore(timeNs, asyncId);
      case 'after':
        return records.asyncAfter(timeNs, asyncId);
      case 'cancel':
        return records.asyncCancel(timeNs, asyncId);
      default:
        throw new Error(`unknown token ${word}(${name})`);
    }
  }

  #endpoint(key: string): number {
    this.#records.endpoint(codeOf(transports, 'messagePort'), key);
    return ++this.#endpoints;
  }

  #thread(name: string): number {
    const id = this.#threads.indexOf(name);
    if (id < 0) throw new Error(`no thread is named ${name}`);
    return id;
  }
}
