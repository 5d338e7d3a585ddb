// Lets a run start only while the user has consented to all real actions of the runs before it.

import { ConsentError, type GuardContract, type RealAction } from '../../model/schedule/consent.ts';
import { mergeServers } from '../../model/schedule/servers.ts';
import { AllowList } from './allowList.ts';
import { type EndedRun, FileActions, findRefusedActions, findServerActions } from './realActions.ts';

export interface ConsentOptions {
  /** The values of `--allow`. Relative paths start in the current folder. */
  readonly allowed?: readonly string[];
  /** Whether the user has given a reset command, which is consent for the databases on this machine. */
  readonly isResetAllowed?: boolean;
  /** For a single replay, whose first run is what the user has asked for. */
  readonly isFirstRunUnguarded?: boolean;
  /** Resolves to the user's answer. Without it, the answer is no. */
  readonly ask?: ((actions: readonly RealAction[], signal: AbortSignal) => Promise<boolean>) | undefined;
}

/** One try of a run. */
export interface Attempt {
  readonly guard: GuardContract | undefined;
  /** To be called before a command starts. @throws ConsentError if one of its programs is not allowed */
  requirePrograms(names: readonly string[]): void;
  /** To be called when all processes of the run have ended. */
  review(run: EndedRun): Promise<void>;
}

/** All runs of one command share it. */
export class Consent {
  readonly #options: ConsentOptions;
  readonly #allowed = new AllowList(process.cwd());
  readonly #files = new FileActions();
  /** By name. */
  readonly #pending = new Map<string, RealAction>();
  #firstRun: Promise<unknown> | undefined;
  #questions: Promise<void> = Promise.resolve();

  constructor(options: ConsentOptions = {}) {
    this.#options = options;
    for (const value of options.allowed ?? []) this.#allowed.add(value);
  }

  /**
   * The first run is alone. A run in which the guard has refused something says nothing about the program, so it is repeated.
   * @throws ConsentError; the errors of `start`; the reason of the signal
   */
  run<Result>(start: (attempt: Attempt) => Promise<Result>, signal: AbortSignal): Promise<Result> {
    if (this.#firstRun !== undefined) return this.#firstRun.then(() => this.#runUntilUnrefused(start, true, signal));
    const result = this.#runUntilUnrefused(start, this.#options.isFirstRunUnguarded !== true, signal);
    this.#firstRun = Promise.allSettled([result]);
    return result;
  }

  /** Resolves when a further run may start. @throws ConsentError; the reason of the signal */
  confirm(signal: AbortSignal): Promise<void> {
    this.#questions = this.#questions.then(() => this.#askForPending(signal));
    return this.#questions;
  }

  async #runUntilUnrefused<Result>(start: (attempt: Attempt) => Promise<Result>, isGuarded: boolean, signal: AbortSignal): Promise<Result> {
    for (;;) {
      await this.confirm(signal);
      const refused: RealAction[] = [];
      const [result] = await Promise.allSettled([start(this.#createAttempt(isGuarded ? this.#allowed.guard : undefined, refused))]);
      this.#addPending(refused);
      if (refused.length > 0) continue;
      if (result.status === 'rejected') throw result.reason;
      return result.value;
    }
  }

  #createAttempt(guard: GuardContract | undefined, refused: RealAction[]): Attempt {
    // Consent would not change a refusal of what was allowed already.
    const isMissing = ({ name }: RealAction): boolean => guard !== undefined && !guard.programs.includes(name);
    return {
      guard,
      requirePrograms(names) {
        const missing = names.map((name): RealAction => ({ kind: 'program', name })).filter(isMissing);
        refused.push(...missing);
        if (missing.length > 0) throw new ConsentError(missing);
      },
      review: async (run) => {
        refused.push(...findRefusedActions(run).filter(isMissing));
        this.#addPending(this.#files.find(run, this.#allowed));
        this.#addPending(await findServerActions(run, this.#allowed, this.#options.isResetAllowed === true));
      },
    };
  }

  #addPending(actions: readonly RealAction[]): void {
    for (const action of actions) this.#pending.set(action.name, withEarlierRuns(action, this.#pending.get(action.name)));
  }

  /** Runs that were under way can add actions while the user answers. */
  async #askForPending(signal: AbortSignal): Promise<void> {
    for (;;) {
      signal.throwIfAborted();
      const actions = [...this.#pending.values()].filter(({ name }) => !this.#allowed.has(name));
      if (actions.length === 0) return;
      const isAllowed = await this.#options.ask?.(actions, signal);
      signal.throwIfAborted();
      if (!isAllowed) throw new ConsentError(actions);
      for (const { name } of actions) this.#allowed.add(name);
    }
  }
}

function withEarlierRuns(action: RealAction, earlier: RealAction | undefined): RealAction {
  if (action.kind !== 'server' || earlier?.kind !== 'server') return action;
  return { ...action, server: mergeServers([earlier.server, action.server])[0]! };
}
