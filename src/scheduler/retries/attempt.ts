// One attempt of a job, which is ended after at most one of its effects.
//
// An effect is **open** from the moment it takes place until the first chance to end the attempt. There are three such chances:
//
//     await sendMail();                        the user's code continues in the turn of a response or another result: it gets an error
//     socket.write(mail); await db.query(…);   the next command is about to leave: it fails
//     await rename(a, b);                      the user's code continues without any of those: it never does, and the job stalls

import type { OutsideEffectKind } from '../../model/schedule/outsideEffects.ts';
import { hashText } from '../../model/schedule/random.ts';
import type { EffectRecorder, Interruption, ResponseListener } from '../../model/schedule/retries.ts';
import type { NoticedEffect } from '../effects/watchEffects.ts';
import { createError } from './injectedErrors.ts';

/** Decides whether the attempt is ended after the effect with this hash. */
export type EndDecision = (effect: string, interruption: Interruption) => boolean;

export type Lines = readonly string[];

interface Effect {
  /** It is the same in all runs. */
  readonly name: string;
  /** The lines of the user that have caused it. If they are empty, those at which the user's code continues take their place. */
  readonly lines: Lines;
  /** A command of a server or a call of HTTP is `answered` if its response has made it an effect, and `unanswered` if it has got none. */
  readonly kind: OutsideEffectKind | 'statement' | 'answered' | 'unanswered';
  canFailAfterward: boolean;
  isOpen: boolean;
}

/** The result of an operation, which could have been an error. */
interface Result {
  readonly kind: OutsideEffectKind;
  /** Whether it is the response to the open effect. */
  readonly isResponse: boolean;
}

// A test can replace it with a fake timer.
const realSetImmediate = setImmediate;

export class Attempt {
  /** Whether it has got an error or has stalled. */
  isInterrupted = false;
  isStalled = false;
  onStall: () => void = () => {};
  recordEffect: EffectRecorder = () => false;
  /** Undefined once the attempt is interrupted or has ended. */
  #mustEnd: EndDecision | undefined;
  readonly #canStall: boolean;
  #latest: Effect | undefined;
  /** The result that has arrived in this turn. */
  #result: Result | undefined;
  /** The effects since the user's code has last continued, by their connection or file. */
  readonly #ofCall = new Map<NoticedEffect['channel'], Effect>();
  readonly #usedChannels = new Set<NoticedEffect['channel']>();
  #hasEnded = false;

  constructor(mustEnd: EndDecision | undefined, canStall: boolean) {
    this.#mustEnd = mustEnd;
    this.#canStall = canStall;
  }

  get isDisturbed(): boolean {
    return this.#mustEnd !== undefined;
  }

  get mayStall(): boolean {
    return this.isStalled || (this.#canStall && this.#open !== undefined);
  }

  /** The open effect, unless it has a response that can be lost. */
  get unanswered(): object | undefined {
    return this.#open?.kind === 'answered' ? undefined : this.#open;
  }

  get #open(): Effect | undefined {
    return this.isDisturbed && this.#latest?.isOpen ? this.#latest : undefined;
  }

  end(): void {
    this.#mustEnd = undefined;
    this.#hasEnded = true;
  }

  /** Returns whether it is a new effect, and not a further write of the same call. */
  addEffect(noticed: NoticedEffect, findLines: () => Lines): boolean {
    const { kind, channel, canFailAfterward } = noticed;
    const ofCall = this.#ofCall.get(channel);
    if (ofCall !== undefined) {
      ofCall.canFailAfterward ||= canFailAfterward;
      return false;
    }
    // The callbacks of a pooled connection keep the context of the attempt that has opened it, also while they work for a later one.
    if (this.#hasEnded && this.#usedChannels.has(channel)) return false;
    if (!this.recordEffect(noticed)) return false;

    // One line can open a file and then write to it.
    const name = `${kind} ${canFailAfterward}`;
    this.#latest = { name, lines: this.isDisturbed ? findLines() : [], kind, canFailAfterward, isOpen: true };
    this.#result = undefined;
    this.#ofCall.set(channel, this.#latest);
    this.#usedChannels.add(channel);
    return true;
  }

  addStatement(name: string, lines: Lines): void {
    this.#latest = { name, lines, kind: 'statement', canFailAfterward: false, isOpen: true };
    this.#result = undefined;
  }

  /** If a package sends a further command before the user's code continues, the response to that one takes the place of the first. */
  expectResponse(): ResponseListener {
    const earlier = this.#result?.isResponse ? this.#open : undefined;
    let own: Effect | undefined;
    return (name, isMissing) => {
      if (isMissing) return this.#addUnanswered(name);
      if (name !== undefined && own === undefined) {
        own = { name, lines: [], kind: 'answered', canFailAfterward: true, isOpen: true };
        this.#latest = own;
      }
      this.addResult('socket', this.#latest === (own ?? earlier));
    };
  }

  /** The user's code gets the call's own error, so the attempt can end only at a later chance. */
  #addUnanswered(name: string | undefined): void {
    if (name === undefined) return;
    this.#latest = { name, lines: [], kind: 'unanswered', canFailAfterward: false, isOpen: true };
    this.#result = undefined;
  }

  /** An operation of this attempt has a result, which lasts until the end of the turn. */
  addResult(kind: OutsideEffectKind, isResponse = false): void {
    const effect = this.#open;
    if (effect === undefined || this.#result?.isResponse) return;
    if (kind === effect.kind && !effect.canFailAfterward) return;
    const result = { kind, isResponse };
    this.#result = result;
    realSetImmediate(() => {
      if (this.#result === result) this.#result = undefined;
    });
  }

  /** The user's code continues at these lines. Returns the error that it gets instead of a result. */
  resume(findLines: () => Lines): Error | undefined {
    this.#ofCall.clear();
    const result = this.#result;
    this.#result = undefined;
    if (result === undefined) return undefined;
    return this.#interrupt(result.isResponse ? 'lost' : 'failed', findLines) ? createError(result.kind) : undefined;
  }

  /** A `catch` or `finally` block starts, so the result of this turn may have been an error of its own. */
  recover(): void {
    this.#ofCall.clear();
    if (this.#result !== undefined && this.#latest !== undefined) this.#latest.isOpen = false;
    this.#result = undefined;
  }

  /** The user's code is about to continue at these lines. Returns whether it never does. */
  stall(lines: Lines): boolean {
    if (this.isStalled) return true;
    if (!this.#canStall || this.#result !== undefined || !this.#interrupt('stalled', () => lines)) return false;
    this.isStalled = true;
    this.onStall();
    return true;
  }

  /** Returns whether the running call has to fail. */
  fail(findLines: () => Lines): boolean {
    return this.#interrupt('failed', findLines);
  }

  #interrupt(interruption: Interruption, findLines: () => Lines): boolean {
    const effect = this.#open;
    if (effect === undefined) return false;
    effect.isOpen = false;
    const lines = effect.lines.length > 0 ? effect.lines : findLines();
    if (!this.#mustEnd!(hashText([effect.name, ...lines].join(' ')).toString(36), interruption)) return false;

    this.#mustEnd = undefined;
    this.isInterrupted = true;
    return true;
  }
}
