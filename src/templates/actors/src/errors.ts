// Why a message was not handled, or a request has no reply.

const explanations = {
  stopped: (actor: string) => `There is no actor "${actor}": it has stopped, or was never started.`,
  crashed: (actor: string) => `"${actor}" crashed while it handled the message.`,
  timeout: (actor: string) => `"${actor}" did not reply in time.`,
  mailboxFull: (actor: string) => `The mailbox of "${actor}" is full.`,
  notCloneable: (actor: string) => `A message or reply of "${actor}" can't be sent to another thread.`,
  workerDied: (actor: string) => `The worker of "${actor}" has ended.`,
};

/** A failure as data, which can be sent between threads. */
export interface Failure {
  readonly code: keyof typeof explanations;
  /** Default: the actor that the request was sent to. */
  readonly actor?: string;
  readonly details?: string;
  /** The same object for all failures that have the same cause. */
  readonly cause?: Error;
}

export class ActorError extends Error {
  override readonly name = 'ActorError';
  readonly code: Failure['code'];

  constructor({ code, actor, details, cause }: Failure & { readonly actor: string }) {
    super([explanations[code](actor), details].filter(Boolean).join(' '), cause && { cause });
    this.code = code;
  }
}

export function isDeathOfWorker(error: Error): boolean {
  return error instanceof ActorError && error.code === 'workerDied';
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

export function toError(error: unknown): Error {
  return error instanceof Error ? error : new Error(String(error));
}
