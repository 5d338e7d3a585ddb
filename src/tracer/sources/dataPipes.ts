// Decides which standard streams of a child process or a worker carry data, or lead nowhere, instead of output for a person.

import { attempt } from '../../model/attempt.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import type { StdioStream } from '../../model/wire/nodePorts.ts';
import { fstatUnobserved } from '../base/fstatUnobserved.ts';
import { fileIdOf } from '../base/pipeIds.ts';
import { shared, type Tracer } from './feature.ts';

interface StdioEntry {
  readonly type?: string;
  readonly fd?: number;
}

const outputDescriptors = [1, 2];
const streamNames: readonly StdioStream[] = ['stdin', 'stdout', 'stderr'];

export const dataPipesOf: (tracer: Tracer) => DataPipes = shared((tracer) => new DataPipes(tracer));

class DataPipes {
  /** Whether the process runs the command of a test runner. */
  isRunner = false;
  /** Whether this thread has started a child whose lines it can pass on. */
  readsChildren = false;
  /** The descriptors whose streams carry data in this thread. */
  readonly own: readonly number[];
  /** A child process inherits the descriptors of the process, and not the streams of a worker. */
  readonly #ofProcess: readonly number[];
  readonly #tracer: Tracer;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
    this.#ofProcess = findOwn(tracer.contract);
    this.own = tracer.launch.dataStreams ?? this.#ofProcess;
  }

  /** The `dataDescriptors` of a child that starts now. `stdio`: as Node.js passes it to the native handle. */
  ofChild(stdio: unknown, environment: readonly string[]): readonly number[] {
    if (!Array.isArray(stdio)) return this.#ofProcess;
    const entries: readonly (StdioEntry | undefined)[] = stdio;
    const inherited = outputDescriptors.filter((fd) => this.#ofProcess.includes(entries[fd]?.fd ?? -1));
    // Only a terminal, a file or a stream of this process is passed by its number.
    const diverted = outputDescriptors.filter((fd) => entries[fd]?.fd === undefined);
    if (diverted.length === 0 || this.#startsTests(environment)) return inherited;
    this.readsChildren ||= diverted.some((fd) => entries[fd]?.type !== 'ignore');
    return [...inherited, ...diverted];
  }

  /** The `dataStreams` of a worker that starts now. Node.js forwards the streams that are not `given` to those of this thread. */
  ofWorker(given: readonly StdioStream[]): readonly number[] {
    const diverted = outputDescriptors.filter((fd) => given.includes(streamNames[fd]!));
    if (diverted.length === 0 || this.#startsTests([])) return this.own;
    this.readsChildren = true;
    return [...this.own, ...diverted];
  }

  /** A runner collects what its workers print, and shows it in a form of its own, if at all. */
  #startsTests(environment: readonly string[]): boolean {
    const { recorder, stacks } = this.#tracer;
    // `run` of `node:test` sets this variable for each test file, also in a script of the user.
    const isTestFile = environment.some((pair) => pair.startsWith('NODE_TEST_CONTEXT=')) && process.env.NODE_TEST_CONTEXT === undefined;
    return isTestFile || (this.isRunner && !recorder.runsTests && stacks.places?.callers(1).length === 0);
  }
}

/** A shell between the parent and this process can have replaced a descriptor by a log file, or by one that leads out of the run. */
function findOwn({ dataDescriptors = [], externalPipes = [] }: LaunchContract): readonly number[] {
  const isShown = (fd: number): boolean => {
    const stats = attempt(() => fstatUnobserved(fd));
    return stats !== undefined && (stats.isFile() || externalPipes.includes(fileIdOf(stats)));
  };
  return dataDescriptors.filter((fd) => !isShown(fd));
}
