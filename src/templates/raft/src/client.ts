// A client of the cluster. It repeats what was not answered, at another server if need be, and still nothing is executed twice.

import { once } from 'node:events';
import { Agent, type IncomingMessage, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { StateMachine } from './stateMachine.ts';

export interface ClientOptions {
  /** Such as "127.0.0.1:2379". Any of them will do: they pass requests on to their leader. */
  readonly servers: readonly string[];
  /** How long an operation may take, with all its attempts. */
  readonly timeoutMs?: number;
  /** It is read for each attempt, so it can be a getter. */
  readonly attemptTimeoutMs?: number;
  /** Without a session, a write is not repeated if it may have been executed. etcd has no such sessions. */
  readonly useSession?: boolean;
}

/** `never`: the operation was not executed. `maybe`: it was, or it still can be. */
type Executed = 'never' | 'maybe';

export class ClientError extends Error {
  readonly executed: Executed;

  constructor(executed: Executed, message: string) {
    super(message);
    this.executed = executed;
  }
}

interface Answer {
  readonly kvs?: readonly [{ readonly value?: string }];
  readonly result?: unknown;
  readonly succeeded?: boolean;
  readonly session?: string;
}

/** As the servers describe it. */
interface Failure {
  readonly executed: Executed;
  readonly reason: string;
  readonly message: string;
}

/** Another server, or the same one a little later, may give an answer. */
const temporaryReasons = ['noLeader', 'replaced', 'noSpace', 'timeout', 'noAnswer'];

interface Call {
  readonly method: string;
  readonly body: string;
  readonly session?: string;
  readonly canRepeat: boolean;
}

const encode = (text: string): string => Buffer.from(text).toString('base64');

/** `apply` and `read` are for servers with your own `Machine`. `get`, `put` and `replace` are for the key-value store. */
export class Client<Machine extends StateMachine = StateMachine> {
  readonly #options: ClientOptions;
  readonly #agent = new Agent({ keepAlive: true });
  #server = 0;
  #session: Promise<string> | null = null;
  #lastNumber = 0;
  readonly #unanswered = new Set<number>();

  constructor(options: ClientOptions) {
    this.#options = options;
  }

  /** Returns the result of the machine, when a majority has saved the command. Its `kind` names the request. */
  async apply(command: Parameters<Machine['apply']>[0]): Promise<ReturnType<Machine['apply']>> {
    const { kind = '' } = Object(command);
    const { result } = await this.#write(/^[\w-]{1,50}$/.test(kind) ? `apply/${kind}` : 'apply', { command });
    return result as ReturnType<Machine['apply']>;
  }

  /** Sees every command that was answered before. */
  async read(...[query]: Parameters<NonNullable<Machine['read']>>): Promise<ReturnType<NonNullable<Machine['read']>>> {
    const { result } = await this.#call({ method: 'read', body: JSON.stringify({ query }), canRepeat: true });
    return result as ReturnType<NonNullable<Machine['read']>>;
  }

  /** Returns null if the key does not exist. */
  async get(key: string): Promise<string | null> {
    const { kvs } = await this.#call({ method: 'kv/range', body: JSON.stringify({ key: encode(key) }), canRepeat: true });
    return kvs === undefined ? null : Buffer.from(kvs[0].value ?? '', 'base64').toString();
  }

  async put(key: string, value: string): Promise<void> {
    await this.#write('kv/put', { key: encode(key), value: encode(value) });
  }

  /** Writes `value` if the key has the value `expected`, or if it does not exist and this is null. Returns whether that was so. */
  async replace(key: string, expected: string | null, value: string): Promise<boolean> {
    const condition = expected === null ? { target: 'VERSION', version: '0' } : { target: 'VALUE', value: encode(expected) };
    const compare = [{ key: encode(key), result: 'EQUAL', ...condition }];
    const success = [{ requestPut: { key: encode(key), value: encode(value) } }];
    const { succeeded = false } = await this.#write('kv/txn', { compare, success });
    return succeeded;
  }

  close(): void {
    this.#agent.destroy();
  }

  async #write(method: string, fields: object): Promise<Answer> {
    const body = JSON.stringify(fields);
    if (this.#options.useSession === false) return this.#call({ method, body, canRepeat: false });
    const number = ++this.#lastNumber;
    this.#unanswered.add(number);
    try {
      this.#session ??= this.#openSession();
      const session = await this.#session;
      // The servers remember their answers from the first unanswered number on.
      const [firstUnanswered] = this.#unanswered;
      return await this.#call({ method, body, session: `${session} ${number} ${firstUnanswered}`, canRepeat: true });
    } finally {
      this.#unanswered.delete(number);
    }
  }

  async #openSession(): Promise<string> {
    try {
      const { session } = await this.#call({ method: 'session/open', body: '{}', canRepeat: true });
      return session!;
    } catch (error) {
      this.#session = null;
      throw error;
    }
  }

  /** Asks one server after the other until one has the answer. */
  async #call(call: Call): Promise<Answer> {
    const { servers, timeoutMs = 5000 } = this.#options;
    const endMs = performance.now() + timeoutMs;
    let executed: Executed = 'never';
    for (let pauseMs = 10; ; pauseMs = Math.min(2 * pauseMs, 200)) {
      const server = this.#server;
      const answer = await ask(this.#agent, servers[server]!, call, this.#options.attemptTimeoutMs ?? 1000);
      if (!('reason' in answer)) return answer;
      if (answer.executed === 'maybe') executed = 'maybe';
      if (answer.reason === 'unknownSession') this.#session = null;
      const canRepeat = temporaryReasons.includes(answer.reason) && (call.canRepeat || executed === 'never');
      if (!canRepeat || performance.now() + pauseMs > endMs) throw new ClientError(executed, `${servers[server]}: ${answer.message}`);
      // Another operation may have moved on already.
      if (this.#server === server) this.#server = (server + 1) % servers.length;
      await sleep(pauseMs * Math.random());
    }
  }
}

async function ask(agent: Agent, server: string, { method, body, session }: Call, timeoutMs: number): Promise<Answer | Failure> {
  const headers = { 'content-length': Buffer.byteLength(body), ...(session && { session }) };
  const sent = request(`http://${server}/v3/${method}`, { agent, method: 'POST', headers, timeout: timeoutMs });
  sent.on('timeout', () => sent.destroy(new Error('There was no answer in time')));
  try {
    const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
    const content = (await json(response)) as Answer | Failure;
    // etcd does not say whether a failed request was executed.
    return response.statusCode === 200 ? content : { executed: 'maybe', reason: 'noAnswer', message: 'The request failed', ...content };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return { executed: code === 'ECONNREFUSED' ? 'never' : 'maybe', reason: 'noAnswer', message };
  }
}
