// The requests that this server works on as the leader. All that arrive in one turn of the event loop go through the algorithm together.

import type { Clock } from './clock.ts';
import { type ClusterChange, changeCluster } from './clusterChanges.ts';
import type { Entry, Message, ServerId } from './core/messages.ts';
import type { Output } from './core/state.ts';
import { acceptsRequests } from './core/step.ts';
import type { FailureCode } from './errors.ts';
import type { Introduction } from './identities.ts';
import type { Query, Answer as StoreAnswer } from './kv/store.ts';
import type { Replica } from './replica.ts';

/** A command is a `Command` in JSON. */
export type Request =
  | { readonly kind: 'execute'; readonly command: string }
  | { readonly kind: 'read'; readonly range: Query }
  | { readonly kind: 'change'; readonly change: ClusterChange };

export type Answer = StoreAnswer | { readonly kind: 'changed' };

export type Reply = Answer | { readonly kind: 'failed'; readonly code: FailureCode };

/** What servers send each other: the messages of the algorithm, and the requests that they pass on. */
export type PeerMessage = Introduction & PeerContent;

type PeerContent =
  | Message
  | { readonly kind: 'request'; readonly from: ServerId; readonly to: ServerId; readonly id: number; readonly request: Request }
  | { readonly kind: 'reply'; readonly from: ServerId; readonly to: ServerId; readonly id: number; readonly reply: Reply };

const maxAnswerLength = 8 * 1024 * 1024;

type Waiting<R = Exclude<Request, { readonly kind: 'change' }>> = R & { readonly reply: (reply: Reply) => void };
type Command = Waiting<Extract<Request, { readonly kind: 'execute' }>>;
type Read = Waiting<Extract<Request, { readonly kind: 'read' }>>;

export class LeaderRequests {
  readonly #replica: Replica;
  readonly #clock: Clock;
  readonly #isDiskFull: () => boolean;
  #arrived: Waiting[] = [];
  /** By the index of their entries. */
  readonly #commands = new Map<number, Command & { readonly term: number }>();
  readonly #reads = new Map<number, readonly Read[]>();
  #lastRead = 0;

  constructor(replica: Replica, clock: Clock, isDiskFull: () => boolean) {
    this.#replica = replica;
    this.#clock = clock;
    this.#isDiskFull = isDiskFull;
  }

  add(request: Request, reply: (reply: Reply) => void): void {
    if (request.kind === 'change') void changeCluster(this.#replica, request.change).then(reply);
    else if (this.#arrived.push({ ...request, reply }) === 1) this.#clock.soon(() => this.#start(this.#arrived.splice(0)));
  }

  #start(requests: readonly Waiting[]): void {
    if (!acceptsRequests(this.#replica.node)) return fail(requests, 'noLeader');
    const commands = requests.filter((request) => request.kind === 'execute');
    const reads = requests.filter((request) => request.kind === 'read');
    if (this.#isDiskFull()) fail(commands, 'noSpace');
    else if (commands.length > 0) this.#execute(commands);
    if (reads.length > 0) this.#read(reads);
  }

  #execute(commands: readonly Command[]): void {
    const { log, currentTerm: term } = this.#replica.node;
    for (const [offset, command] of commands.entries()) this.#commands.set(log.lastIndex + 1 + offset, { ...command, term });
    this.#replica.step({ kind: 'commands', commands: commands.map(({ command }) => command) });
  }

  #read(reads: readonly Read[]): void {
    const id = ++this.#lastRead;
    this.#reads.set(id, reads);
    this.#replica.step({ kind: 'read', id });
  }

  /** An entry that takes the place of another one proves that the other one will never be executed. */
  applied({ index, term }: Entry, answer: StoreAnswer | null): void {
    const command = this.#commands.get(index);
    if (command === undefined) return;
    this.#commands.delete(index);
    if (command.term === term) command.reply(limitLength(answer!));
    else fail([command], 'replaced');
  }

  readable(id: number): void {
    for (const { range, reply } of this.#reads.get(id) ?? []) reply(limitLength(this.#replica.store.read(range)));
    this.#reads.delete(id);
  }

  stepped({ restore }: Output): void {
    // The snapshot contains the effects of commands, but not their answers.
    if (restore !== null) this.#commands.clear();
    if (this.#replica.node.role.kind === 'leader') return;
    for (const reads of this.#reads.values()) fail(reads, 'noLeader');
    this.#reads.clear();
  }
}

/** The answer must also fit into a message to another server. */
function limitLength(answer: StoreAnswer): Reply {
  if (answer.kind === 'returned' && answer.json.length > maxAnswerLength) return { kind: 'failed', code: 'tooLarge' };
  if (answer.kind !== 'transaction') return answer;
  const keyValues = answer.results.flatMap((result) => (result.kind === 'range' ? result.keyValues : []));
  const length = keyValues.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
  return length > maxAnswerLength ? { kind: 'failed', code: 'tooLarge' } : answer;
}

function fail(requests: readonly Waiting[], code: FailureCode): void {
  for (const { reply } of requests) reply({ kind: 'failed', code });
}
