// The places in which the runs of an exploration take place, one at a time in each: a folder for logs, and a copy of the project.

import { realpathSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { entryOf } from '../../model/entryOf.ts';
import { slotVariable } from '../../model/schedule/contract.ts';
import { makeTemporaryFolder, removeOwn } from '../../ownFiles/ownFiles.ts';
import { describeSystemError, HostError } from '../errors.ts';
import { createFolders } from '../files/createFolders.ts';
import type { RunRequest } from '../launch/runTraced.ts';
import { runnerVariables, withVariables } from '../system/environment.ts';
import { guardWithScript } from '../system/guards.ts';
import type { Consent } from './consent.ts';
import { findMissingInCopy } from './missingInCopy.ts';
import { redirectPaths } from './redirectPaths.ts';
import { ScratchCopy } from './scratchCopy.ts';

type Content = 'variablesIn' | 'includedPaths' | 'recordsOutput' | 'recordsNames';

export interface CommandRequest extends Pick<RunRequest, 'kind' | 'command' | 'cwd' | 'environment' | 'node' | 'preload' | Content> {
  /** Absolute path of the built scheduler. */
  readonly scheduler: string;
  /** Runs in `cwd` itself, which allows only one run at a time. */
  readonly isInPlace: boolean;
  /** A line for the shell, which runs before each run. It comes from the user, and never from a schedule. */
  readonly reset?: string | undefined;
  readonly consent: Consent;
  /** Ends all runs. */
  readonly signal: AbortSignal;
}

export interface Slot {
  readonly logs: string;
  readonly copy: ScratchCopy | undefined;
  /** The temporary folder of its runs. */
  readonly temporary: string;
}

export class Slots {
  /** The real path of the project's folder. */
  readonly cwd: string;
  /** Is deleted with all slots. */
  readonly folder: string;
  readonly #request: CommandRequest;
  readonly #free: Slot[] = [];
  readonly #pending = new Set<Promise<unknown>>();
  readonly #requests = new Map<Slot, CommandRequest>();
  readonly #releaseGuard: () => void;
  #count = 0;

  /** @throws HostError */
  constructor(request: CommandRequest) {
    if (statSync(request.scheduler, { throwIfNoEntry: false }) === undefined) {
      throw new HostError('TRACER_MISSING', `${request.scheduler}: this file of the scheduler is missing; reinstall Trace Concurrency`);
    }
    this.#request = request;
    try {
      this.cwd = realpathSync(request.cwd);
      this.folder = realpathSync(makeTemporaryFolder(tmpdir()));
    } catch (error) {
      throw new HostError('OUTPUT_UNWRITABLE', `a copy of ${request.cwd} can't be created in ${tmpdir()}: ${describeSystemError(error)}`);
    }
    this.#releaseGuard = guardWithScript(join(dirname(request.scheduler), 'cleanUp.cjs'), this.folder);
  }

  /** The copy is as the project is. */
  use<Result>(run: (slot: Slot) => Promise<Result>): Promise<Result> {
    const result = this.#runInSlot(run).finally(() => this.#pending.delete(result));
    this.#pending.add(result);
    return result;
  }

  /** The request with the paths of the copy. */
  requestIn(slot: Slot): CommandRequest {
    return entryOf(this.#requests, slot, () => this.#createRequest(slot));
  }

  #createRequest({ copy, logs, temporary }: Slot): CommandRequest {
    const { command, environment: inherited, includedPaths } = this.#request;
    const cwd = copy?.root ?? this.cwd;
    const redirect = (text: string): string => (copy === undefined ? text : redirectPaths(text, copy.source, copy.target));
    const variables = Object.entries(inherited).filter(([name]) => !runnerVariables.test(name));
    const environment = withVariables(Object.fromEntries(variables.map(([name, value]) => [name, value && redirect(value)])), {
      [slotVariable]: logs,
      TMPDIR: temporary,
      TEMP: temporary,
      TMP: temporary,
      ...(copy && { PWD: cwd }),
    });
    // A package is either copied with the project, or linked.
    const included = includedPaths && { includedPaths: [...new Set([...includedPaths, ...includedPaths.map(redirect)])] };
    return { ...this.#request, ...included, command: command.map(redirect) as [string, ...string[]], cwd, environment };
  }

  /** For the output of a run that has failed. @throws HostError COPY_UNUSABLE if it has missed a file that only the copy lacks */
  checkCopy({ copy }: Slot, output: string): void {
    const missing = copy && findMissingInCopy(output, { project: this.cwd, copy: copy.root, scratch: this.folder });
    if (missing === undefined) return;
    throw new HostError('COPY_UNUSABLE', `the program failed because it ran in a copy of ${this.cwd}, and that copy lacks ${missing}`);
  }

  /** Deletes the copies when all runs have ended, and after `vacate` has ended what is left of them. */
  async dispose(vacate?: () => Promise<unknown>): Promise<void> {
    await Promise.allSettled(this.#pending);
    await vacate?.();
    removeOwn(this.folder);
    this.#releaseGuard();
  }

  async #runInSlot<Result>(run: (slot: Slot) => Promise<Result>): Promise<Result> {
    const slot = this.#free.pop() ?? this.#addSlot();
    try {
      slot.copy?.reset();
      return await run(slot);
    } finally {
      this.#free.push(slot);
    }
  }

  #addSlot(): Slot {
    const folder = join(this.folder, String(this.#count++));
    const copy = this.#request.isInPlace ? undefined : new ScratchCopy(this.cwd, folder);
    const temporary = copy?.temporary ?? join(folder, 'tmp');
    createFolders(temporary);
    return { logs: join(folder, 'logs'), copy, temporary };
  }
}
