// Keeps the messages of errors in memory, and writes them when the request, job, test or process that had the error fails.
//
// A message can quote anything that the program has read, so one that the program has dealt with must not reach a file.
// A *sighting* is a step of an error, with the activity for which the code was working: its *owner*. A failure writes the messages of
// its own sightings. If the owner of a sighting is unknown, only an error that no code has caught can be the reason for the failure.

import type { Recorder } from '../../recording/recorder.ts';
import type { HeldMessage, MessageWriter } from './messageWriter.ts';

export interface HeldError {
  readonly id: number;
  /** Its own message, and one for each cause. */
  readonly messages: readonly HeldMessage[];
  /** Whether its last step was a `catch`. */
  isCaught: boolean;
  isWritten: boolean;
}

interface Sighting {
  readonly error: HeldError;
  /** The id of an activity, {@link noOwner} or {@link unknownOwner}. */
  readonly owner: number;
  /** The id of the newest activity at that time. Later activities can't be its owner. */
  readonly lastActivity: number;
}

export const noOwner = 0;
export const unknownOwner = -1;

/** Older sightings are forgotten. The error behind a failure is among the last ones. */
const maxSightings = 1024;
/** A handler can still throw after its response has failed. */
const rememberedFailures = 64;

export class HeldMessages {
  readonly #recorder: Recorder;
  readonly #writer: MessageWriter;
  /** A ring. */
  readonly #sightings: Sighting[] = [];
  #count = 0;
  /** The ids of the last activities that have failed, each at its remainder. */
  readonly #failed = new Float64Array(rememberedFailures);

  constructor(recorder: Recorder, writer: MessageWriter) {
    this.#writer = writer;
    this.#recorder = recorder;
  }

  add(error: HeldError, owner: number): void {
    if (error.isWritten) return;
    if (owner > 0 && this.#failed[owner % rememberedFailures] === owner) return this.write(error);
    const last = this.#sightings[(this.#count - 1) % maxSightings];
    const { lastActivity } = this.#recorder;
    if (last?.error === error && last.owner === owner && last.lastActivity === lastActivity) return;
    this.#sightings[this.#count++ % maxSightings] = { error, owner, lastActivity };
  }

  /** For a request, a job or a handler that has failed. */
  writeOwn(activity: number): void {
    this.#failed[activity % rememberedFailures] = activity;
    this.#writeSince(activity, ({ owner, error }) => owner === activity || (owner <= 0 && !error.isCaught));
  }

  /** For a request whose connection was closed. That is a failure only if an error has caused it. */
  writeUncaught(activity: number): void {
    this.#writeSince(activity, ({ owner, error }) => !error.isCaught && (owner === activity || owner <= 0));
  }

  /** For a test that has failed. The requests to a server within the test are a part of it. */
  writeAllSince(activity: number): void {
    this.#writeSince(activity, () => true);
  }

  /** For a thread that has failed. */
  writeUnowned(): void {
    this.#writeSince(0, ({ owner }) => owner === noOwner);
  }

  write(error: HeldError): void {
    if (error.isWritten) return;
    error.isWritten = true;
    this.#writer.write(error.id, error.messages);
  }

  /** In the order of the sightings, so that the last message of an error that has changed stays valid. */
  #writeSince(activity: number, isChosen: (sighting: Sighting) => boolean): void {
    const oldest = Math.max(0, this.#count - maxSightings);
    let first = this.#count;
    while (first > oldest && this.#sightings[(first - 1) % maxSightings]!.lastActivity >= activity) first--;
    for (let at = first; at < this.#count; at++) {
      const sighting = this.#sightings[at % maxSightings]!;
      if (isChosen(sighting)) this.write(sighting.error);
    }
  }
}
