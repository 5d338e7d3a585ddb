// Decides which standard streams of a child process carry data for its traced parent, instead of output for a person.

import { attempt } from '../../model/attempt.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { fstatUnobserved } from '../base/fstatUnobserved.ts';
import { openFileId } from '../base/pipeIds.ts';
import { shared, type Tracer } from './feature.ts';

interface StdioEntry {
  readonly type?: string;
  readonly fd?: number;
}

const outputDescriptors = [1, 2];

export const dataPipesOf: (tracer: Tracer) => DataPipes = shared((tracer) => new DataPipes(tracer));

class DataPipes {
  /** Whether the process runs the command of a test runner. */
  isRunner = false;
  /** Whether this thread has started a child whose lines it can pass on. */
  readsChildren = false;
  /** The descriptors of this process that lead to its parent as data. */
  readonly own: readonly number[];
  readonly #tracer: Tracer;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
    this.own = findOwn(tracer.contract);
  }

  /** The `dataDescriptors` of a child that starts now. `stdio`: as Node.js passes it to the native handle. */
  ofChild(stdio: unknown, environment: readonly string[]): readonly number[] {
    if (!Array.isArray(stdio)) return this.own;
    const entries: readonly (StdioEntry | undefined)[] = stdio;
    const created = outputDescriptors.filter((fd) => entries[fd]?.type === 'pipe' || entries[fd]?.type === 'overlapped');
    const inherited = outputDescriptors.filter((fd) => this.own.includes(entries[fd]?.fd ?? -1));
    if (created.length === 0 || this.#startsTests(environment)) return inherited;
    this.readsChildren = true;
    return [...inherited, ...created];
  }

  /** A runner collects what its workers print, and shows it in a form of its own, if at all. */
  #startsTests(environment: readonly string[]): boolean {
    const { recorder, stacks } = this.#tracer;
    // `run` of `node:test` sets this variable for each test file, also in a script of the user.
    const isTestFile = environment.some((pair) => pair.startsWith('NODE_TEST_CONTEXT=')) && process.env.NODE_TEST_CONTEXT === undefined;
    return isTestFile || (this.isRunner && !recorder.runsTests && stacks.places?.callers(1).length === 0);
  }
}

/** A shell between the parent and this process can have replaced a descriptor. Node.js connects a child with sockets, and a shell with pipes. */
function findOwn({ dataDescriptors = [] }: LaunchContract): readonly number[] {
  const isOfParent = (fd: number): boolean =>
    process.platform === 'win32' ? openFileId(fd) !== null : attempt(() => fstatUnobserved(fd).isSocket()) === true;
  return dataDescriptors.filter(isOfParent);
}
