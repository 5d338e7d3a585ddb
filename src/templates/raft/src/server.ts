// A server of the cluster. Clients can ask any server: it passes on to the leader what only the leader can do.
//
// A command goes through the algorithm (core), is saved by a majority (storage), and changes the data (kv). Then it is answered.

import path from 'node:path';
import { publishState } from './annotations.ts';
import { realClock } from './clock.ts';
import { type ClusterChange, transferToSuccessor } from './clusterChanges.ts';
import { canChangeMembers } from './core/membership.ts';
import type { Entry, Members, ServerId } from './core/messages.ts';
import { isMember, type RaftOptions, type RaftState, type SavedState } from './core/state.ts';
import { RequestError } from './errors.ts';
import { createIdentity, type Identities, MissingDataError, meet } from './identities.ts';
import type { SessionCommand } from './kv/sessions.ts';
import type { Command } from './kv/store.ts';
import type { Range, Transaction, TransactionResult } from './kv/transaction.ts';
import type { Observe } from './observation.ts';
import { Observer } from './observer.ts';
import { Replica } from './replica.ts';
import { type Answer, LeaderRequests, type PeerMessage, type Reply, type Request } from './requests.ts';
import { checkMachine, type MachineOutput, type StateMachine } from './stateMachine.ts';
import { type Disk, realDisk } from './storage/disk.ts';
import type { StoredState } from './storage/format.ts';
import { Storage } from './storage/storage.ts';

interface RequiredOptions {
  readonly id: ServerId;
  /** Where the server saves its state. */
  readonly folder: string;
  /** The members of a new cluster. A server that is added to an existing one starts with none. */
  readonly members: Members;
  /** Sends a message to another server. It may get lost, but must not arrive twice. The address is unknown if the other one is no member. */
  readonly send: (message: PeerMessage, address: string | undefined) => void;
}

const defaults = {
  /** Lets one of the `members` start with an empty folder. It has no effect if the folder has data. */
  isFirstStart: false,
  electionTimeoutMs: { min: 500, max: 1000 },
  heartbeatMs: 100,
  keptEntries: 5000,
  maxMessageLength: 1_000_000,
  random: Math.random,
  requestTimeoutMs: 5000,
  disk: realDisk as Disk,
  /** Called when the disk fails. The server can't continue then. */
  diskFailed(error: unknown): void {
    console.error('The server cannot save its state:', error);
    process.exit(1);
  },
  /** Called when another server shows that this one has run before with other data. This one has stopped by then. */
  dataLost(error: MissingDataError): void {
    console.error(error.message);
    process.exit(2);
  },
  observe: null as Observe | null,
  /** Called when the machine has the state after this entry. */
  applied: undefined as ((entry: Entry) => void) | undefined,
  /** Takes the place of the key-value store. Each server needs an instance of its own. */
  machine: undefined as StateMachine | undefined,
};

type Options = RequiredOptions & RaftOptions & typeof defaults;
export type ServerOptions = RequiredOptions & Partial<typeof defaults>;

/** Rejects with a MissingDataError if the folder of a member is empty, unless this is its first start. */
export async function startServer(givenOptions: ServerOptions): Promise<Server> {
  const options = { ...defaults, ...givenOptions };
  const problem = options.machine && checkMachine(options.machine);
  if (problem !== undefined) throw new TypeError(problem);
  const storage = new Storage(options.disk, options.folder, options.diskFailed);
  const saved = await storage.open(() => createState(options));
  // A stored log can lack identities. Its member gets one now.
  const identities = saved.identities ?? { [options.id]: createIdentity(false) };
  if (saved.identities === undefined) await new Promise<void>((done) => storage.write([{ kind: 'identities', identities }], done));
  return new Server(options, storage, saved, identities);
}

function createState({ id, folder, members, isFirstStart }: Options): StoredState {
  const isJoining = Object.keys(members).length === 0;
  if (!isJoining && !isFirstStart) throw new MissingDataError(id, path.resolve(folder), 'emptyFolder');
  const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, members, state: '' };
  return { currentTerm: 0, votedFor: null, snapshot, entries: [], identities: { [id]: createIdentity(isJoining) } };
}

export class Server {
  readonly node: RaftState;
  readonly #options: Options;
  readonly #storage: Storage;
  readonly #replica: Replica;
  readonly #leaderRequests: LeaderRequests;
  readonly #unanswered = new Map<number, (reply: Reply) => void>();
  /** Random, so that a late reply from before a restart does not look like the reply to another request. */
  #lastRequest = Math.floor(Math.random() * 2 ** 50);
  #identities: Identities;
  #hasLostData = false;

  constructor(options: Options, storage: Storage, saved: SavedState, identities: Identities) {
    const { id, observe } = options;
    const observer = observe && new Observer((observation) => observe(id, observation));
    this.#options = options;
    this.#storage = storage;
    this.#identities = identities;
    this.#replica = new Replica(options, saved, storage, realClock, {
      send: (message) => this.#send(message),
      stepped: (output) => {
        observer?.stepped(this.node, output);
        publishState(this.node);
        this.#leaderRequests.stepped(output);
      },
      applied: (entry, answer) => {
        options.applied?.(entry);
        this.#leaderRequests.applied(entry, answer);
      },
      readable: (read) => this.#leaderRequests.readable(read),
    });
    this.#leaderRequests = new LeaderRequests(this.#replica, realClock, () => storage.isFull);
    this.node = this.#replica.node;
    // The others may have space.
    storage.becameFull = () => void transferToSuccessor(this.#replica);
    observer?.started(this.node);
    publishState(this.node);
  }

  /** Executes it at most once, even if it is repeated with the same `once`. Rejects with a RequestError, like all requests. */
  async execute(transaction: Transaction, once?: SessionCommand): Promise<TransactionResult> {
    const command: Command = { ...transaction, ...(once && { once }) };
    return (await this.#request({ kind: 'execute', command: JSON.stringify(command) })) as TransactionResult;
  }

  get hasOwnMachine(): boolean {
    return this.#options.machine !== undefined;
  }

  /** Like `execute` and `read`, for the machine of the options. */
  async callMachine(method: 'apply' | 'read', input: unknown, once?: SessionCommand): Promise<unknown> {
    const request: Request =
      method === 'read' ? { kind: 'read', range: { input } } : { kind: 'execute', command: JSON.stringify({ input, once }) };
    const output = (await this.#request(request)) as MachineOutput;
    if (output.kind === 'threw') throw new RequestError('machineThrew', output.message);
    return JSON.parse(output.json).result;
  }

  /** Returns the number of a new session. */
  async openSession(): Promise<number> {
    const answer = await this.#request({ kind: 'execute', command: JSON.stringify({ openSession: true }) });
    return (answer as Answer & { readonly kind: 'session' }).session;
  }

  /** Sees everything that was answered before. */
  async read(range: Range): Promise<TransactionResult> {
    return (await this.#request({ kind: 'read', range })) as TransactionResult;
  }

  async change(change: ClusterChange): Promise<void> {
    await this.#request({ kind: 'change', change });
  }

  /** Takes what other servers have sent. */
  receive(message: PeerMessage): void {
    if (!this.#admits(message)) return;
    const { kind, from: to, to: from } = message;
    if (kind === 'reply') this.#unanswered.get(message.id)?.(message.reply);
    else if (kind !== 'request') this.#replica.step({ kind: 'message', message });
    else this.#leaderRequests.add(message.request, (reply) => this.#send({ kind: 'reply', from, to, id: message.id, reply }));
  }

  /** Makes another server the leader first, so that the cluster does not have to notice that this one is gone. */
  async stop(): Promise<void> {
    await transferToSuccessor(this.#replica);
    await this.close();
  }

  async close(): Promise<void> {
    this.#replica.stop();
    await this.#storage.close();
  }

  /** What the server learns here is saved before any promise that follows, because writes keep their order. */
  #admits(message: PeerMessage): boolean {
    if (this.#hasLostData) return false;
    const { id, folder, dataLost } = this.#options;
    const meeting = meet(id, this.#identities, message);
    if (meeting.kind === 'dataLost') {
      this.#hasLostData = true;
      this.#replica.stop();
      dataLost(new MissingDataError(id, path.resolve(folder), 'knownToOthers'));
    }
    if (meeting.kind !== 'known') return false;

    const { identities } = meeting;
    if (identities !== this.#identities) this.#storage.write([{ kind: 'identities', identities }], () => {});
    this.#identities = identities;
    return true;
  }

  #request(request: Request): Promise<Answer> {
    const { id: from, requestTimeoutMs } = this.#options;
    const { leaderId: to } = this.node;
    const id = ++this.#lastRequest;
    return new Promise((resolve, reject) => {
      const settle = (reply: Reply): void => {
        clearTimeout(timer);
        this.#unanswered.delete(id);
        if (reply.kind === 'failed') reject(new RequestError(reply.code));
        else resolve(reply);
      };
      const timer = setTimeout(settle, requestTimeoutMs, { kind: 'failed', code: 'timeout' });
      this.#unanswered.set(id, settle);
      if (to === null) settle({ kind: 'failed', code: this.#storage.isFull ? 'noSpace' : 'noLeader' });
      else if (to === from) this.#leaderRequests.add(request, settle);
      else this.#send({ kind: 'request', from, to, id, request });
    });
  }

  #send(message: PeerMessage): void {
    const { role, log } = this.node;
    const joining = role.kind === 'leader' && role.joining?.id === message.to ? role.joining.address : undefined;
    // The removal of an earlier server with that id must be committed first. The next heartbeat repeats the invitation.
    if (joining !== undefined && !canChangeMembers(this.node)) return;
    const introduced: PeerMessage = { ...message, identities: this.#identities, ...(joining !== undefined && { isInvitation: true }) };
    this.#options.send(introduced, isMember(this.node, message.to) ? log.lastMembers.members[message.to] : joining);
  }
}
