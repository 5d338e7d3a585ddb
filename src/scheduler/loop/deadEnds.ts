// Finds out that the next step of a replay can never run, so that the replay does not wait for it.
//
// Only facts count, and no duration, because a busy machine can make any step late. In a recording, the answer to a query has started a
// timer. In the replay, that answer has had its step, and there is no such timer. The timer can't come later, unless something that is not
// scheduled can still continue the program. That is unseen work, such as a test runner or an addon.

import { constants } from 'node:fs';
import { join } from 'node:path';
import { divergedFileName } from '../../model/schedule/contract.ts';
import { isBackground, type ScheduleStep, type StepId, siteOf, type ThreadSchedule } from '../../model/schedule/schedule.ts';
import type { Method } from '../../tracer/base/patch.ts';
import type { Internals } from '../internals.ts';
import { nextStepId, type Operation } from '../operations.ts';
import type { Resource, Resources } from '../sources/resources.ts';
import type { LoopParts } from './phases.ts';
import { operationIdOf } from './timers.ts';

interface DeadEndsParts extends LoopParts {
  readonly internals: Internals;
  readonly resources: Resources;
  /** The folder of the run. */
  readonly folder: string;
}

export class DeadEnds {
  readonly #parts: DeadEndsParts;
  readonly #recorded: ThreadSchedule;
  readonly #path: string;
  readonly #exists: Method;
  readonly #writeFile: Method;
  /** By id: the operations that have steps in the recording. They are undefined until they start. */
  readonly #started: Map<string, Operation | undefined>;
  /** The ids of those whose close callback has run. */
  readonly #closed = new Set<string>();
  /** Requests in the background whose callbacks have yet to run, such as a write that did not fit into the system's buffer. */
  readonly #requests = new Set<string>();
  #sendingSteps: ReadonlySet<StepId> = new Set();
  /** The steps that have sent a message in the recording, and have begun in this replay without sending one yet. */
  readonly #dueSends = new Set<StepId>();
  #hasUnseenWork: boolean;
  /** Whether user code has started an operation at a site that the recording does not have, as after an edit. */
  #hasNewSite = false;

  /** Create it before the functions for files are replaced. */
  constructor(parts: DeadEndsParts, recorded: ThreadSchedule, isInTool: boolean) {
    const files = parts.internals.binding('fs');
    this.#parts = parts;
    this.#recorded = recorded;
    this.#path = join(parts.folder, divergedFileName);
    this.#exists = (files.existsSync as Method).bind(files);
    this.#writeFile = (files.writeFileUtf8 as Method).bind(files);
    this.#started = new Map(recorded.steps.map(({ id }) => [operationIdOf(id), undefined]));
    this.#hasUnseenWork = isInTool || hasBackgroundPeer(recorded);
    parts.operations.onCreate = (operation) => {
      if (this.#started.has(operation.id)) this.#started.set(operation.id, operation);
      if (!operation.site.isBackground && siteOf(recorded, operation.id) === undefined) this.#hasNewSite = true;
    };
    parts.resources.onCreate((_, resource) => this.#noteResource(resource));
  }

  noteUnseenWork(): void {
    this.#hasUnseenWork = true;
  }

  /** For a replay with a real server, whose answers may lead a step to send nothing. */
  expectSends(): void {
    this.#sendingSteps = new Set(this.#recorded.sendingSteps);
    this.#parts.steps.onSend = (id) => this.#dueSends.delete(id);
  }

  /** Call it between steps. Whether one has left out its recorded send, which no unfinished write or unseen work can make up for. */
  takeMissedSend(): boolean {
    const isMissed = this.#dueSends.size > 0 && this.#requests.size === 0 && !this.#hasUnseenWork;
    this.#dueSends.clear();
    return isMissed;
  }

  noteStep({ id, kind }: ScheduleStep): void {
    if (this.#sendingSteps.has(id)) this.#dueSends.add(id);
    this.#requests.delete(operationIdOf(id));
    if (kind === 'close') this.#closed.add(operationIdOf(id));
  }

  /** Tells the launcher and the other threads, which may wait for a message or a command of this one. */
  announceDivergence(): void {
    try {
      this.#writeFile(this.#path, '', constants.O_WRONLY | constants.O_CREAT, 0o600);
    } catch {
      // The process has outlived its run.
    }
  }

  /** Call it for the next step of user code, when nothing else is ready to run. */
  isUnreachable(step: ScheduleStep): boolean {
    if (this.#exists(this.#path) === true || this.#hasStreamEnded(step)) return true;
    if (!this.#wasNotStarted(step) || this.#requests.size > 0) return false;
    return !this.#hasUnseenWork || this.#holdsOtherCommand();
  }

  #noteResource({ type, traits, operation }: Resource): void {
    // Its handshake is not scheduled.
    if (type === 'TLSWRAP') this.noteUnseenWork();
    const isRequest = traits.source === 'write' || traits.source === 'pool';
    if (isRequest && operation.site.isBackground) this.#requests.add(operation.id);
  }

  #hasStreamEnded({ id, kind }: ScheduleStep): boolean {
    const operationId = operationIdOf(id);
    if (this.#closed.has(operationId)) return true;
    const operation = this.#started.get(operationId);
    if (kind !== 'data' || operation === undefined || operation.held.length > 0) return false;
    return operation.hasEnded === true && !this.#parts.operations.endingAgain.has(operationId);
  }

  /** Whether the code that has started it in the recording has run without doing so. Of top-level code, a new site shows that it has run. */
  #wasNotStarted({ id, kind, cause }: ScheduleStep): boolean {
    const { timers, operations } = this.#parts;
    if (kind === 'command') return this.#isOfUser(this.#recorded.turns?.[id]?.writtenIn) && !operations.find(operationIdOf(id));
    if (!this.#isOfUser(cause) && !this.#hasNewSite) return false;
    if (kind === 'timer' || kind === 'immediate') return timers.dueMsOf(id) === undefined;
    return this.#started.get(operationIdOf(id)) === undefined;
  }

  /** Only these steps keep their order. */
  #isOfUser(id: StepId | undefined): boolean {
    return id !== undefined && siteOf(this.#recorded, id)?.isBackground === false;
  }

  /** Whether the program has written a command instead, which it never sent in the recording. */
  #holdsOtherCommand(): boolean {
    const { turns } = this.#recorded;
    const isOther = (operation: Operation): boolean => operation.held[0]!.kind === 'command' && !turns?.[nextStepId(operation)];
    return this.#parts.operations.holding().some(isOther);
  }
}

/** Such as the thread of a loader, for which an `import` waits. */
function hasBackgroundPeer(recorded: ThreadSchedule): boolean {
  return recorded.steps.some((step) => (step.kind === 'message' || step.kind === 'data') && isBackground(recorded, step));
}
