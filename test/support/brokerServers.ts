// Starts NATS, RabbitMQ, the mock cluster of librdkafka and a mock of SQS on free ports of loopback, for test/packages/brokers.

import { spawn } from 'node:child_process';
import { hash, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from './freePort.ts';
import { findProgram, host, type ServiceServer, startPostgres, startRedis } from './serviceServers.ts';

type Broker = Omit<ServiceServer, 'folder'>;

/** A script may start the server as its child, so each gets a process group. Resolves with the match of `ready` in its output. */
async function startGroup(command: readonly string[], ready: RegExp, env: NodeJS.ProcessEnv = {}) {
  const [program, ...args] = command;
  const child = spawn(program!, args, { env: { ...process.env, ...env }, detached: true });
  const exited = once(child, 'exit');
  const kill = (): void => void (child.exitCode === null && child.signalCode === null && process.kill(-child.pid!, 'SIGKILL'));
  process.once('exit', kill);
  let log = '';
  const match = await new Promise<RegExpExecArray>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk) => {
        log = (log + chunk).slice(-20_000);
        const found = ready.exec(log);
        if (found !== null) resolve(found);
      });
    exited.then(() => reject(new Error(`${program} has ended:\n${log}`)), reject);
  });
  const stop = async (): Promise<void> => {
    kill();
    await exited;
  };
  return { match, stop };
}

function removing(folder: string, ...stops: readonly (() => Promise<void>)[]): () => Promise<void> {
  return async () => {
    for (const stop of stops) await stop();
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  };
}

async function startNats(): Promise<Broker> {
  const folder = mkdtempSync(join(tmpdir(), 'nats-'));
  const command = [findProgram('nats-server')!, '-a', host, '-p', '-1', '-js', '-sd', folder];
  const { match, stop } = await startGroup(command, /client connections on [\d.]+:(\d+)\n.*Server is ready/s);
  return { port: Number(match[1]), stop: removing(folder, stop) };
}

/** It is no real broker. `kcat` runs it for as long as its input is open, and connects to nothing else. */
async function startKafkaMock(): Promise<Broker> {
  const command = [findProgram('kcat')!, '-P', '-b', `${host}:1`, '-t', 'unused', '-X', 'test.mock.num.brokers=1'];
  const { match, stop } = await startGroup(command, /replaced with [\d.]+:(\d+)\s/);
  return { port: Number(match[1]), stop };
}

/** Erlang would leave its port mapper running, so this starts one first. */
async function startRabbitMq(): Promise<Broker> {
  const folder = mkdtempSync(join(tmpdir(), 'rabbit-'));
  const program = findProgram('rabbitmq-server')!;
  const port = await freePort();
  writeFileSync(join(folder, 'plugins'), '[].');
  writeFileSync(join(folder, 'rabbitmq.conf'), `listeners.tcp.1 = ${host}:${port}\ndistribution.listener.interface = ${host}\n`);
  const env = {
    PATH: [dirname(program), process.env.PATH].join(delimiter),
    HOME: folder,
    ERL_EPMD_ADDRESS: host,
    ERL_EPMD_PORT: `${await freePort()}`,
    RABBITMQ_NODENAME: 'test@localhost',
    RABBITMQ_DIST_PORT: `${await freePort()}`,
    RABBITMQ_CONFIG_FILE: join(folder, 'rabbitmq.conf'),
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
    RABBITMQ_MNESIA_BASE: join(folder, 'data'),
    RABBITMQ_LOG_BASE: join(folder, 'log'),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none',
  };
  const mapper = await startGroup(['epmd', '-d'], /epmd running/, env);
  const server = await startGroup([program], /completed with \d+ plugins/, env);
  return { port, stop: removing(folder, server.stop, mapper.stop) };
}

/** It delivers the waiting messages in the reverse order of their sends, and again only after a change of their visibility. */
async function startSqsMock(): Promise<Broker> {
  const queues = new Map<string, object[]>();
  const stored = new Map<string, object>();
  const store = (url: string, Body: string) => {
    const message = { MessageId: randomUUID(), ReceiptHandle: randomUUID(), Body, MD5OfBody: hash('md5', Body) };
    queues.set(url, [message, ...(queues.get(url) ?? [])]);
    stored.set(message.ReceiptHandle, message);
    return { MessageId: message.MessageId, MD5OfMessageBody: message.MD5OfBody };
  };
  const operations = {
    SendMessage: ({ QueueUrl, MessageBody }) => store(QueueUrl, MessageBody),
    SendMessageBatch: ({ QueueUrl, Entries }) => ({
      Successful: Entries.map(({ Id, MessageBody }) => ({ Id, ...store(QueueUrl, MessageBody) })),
    }),
    ChangeMessageVisibility: ({ QueueUrl, ReceiptHandle }) => void queues.get(QueueUrl)!.push(stored.get(ReceiptHandle)!),
    DeleteMessageBatch: ({ Entries }) => ({ Successful: Entries.map(({ Id }) => ({ Id })) }),
    async ReceiveMessage({ QueueUrl, MaxNumberOfMessages = 1 }) {
      if (!queues.get(QueueUrl)?.length) await sleep(100);
      return { Messages: queues.get(QueueUrl)?.splice(0, MaxNumberOfMessages) ?? [] };
    },
  };
  const server = createServer(async (request, response) => {
    const input = await json(request).catch(() => ({}));
    const operation = operations[`${request.headers['x-amz-target']}`.split('.')[1]!];
    response.end(JSON.stringify((await operation?.(input)) ?? {}));
  });
  await once(server.listen(0, host), 'listening');
  const stop = async (): Promise<void> => void server.close().closeAllConnections();
  return { port: (server.address() as { readonly port: number }).port, stop };
}

const starters = {
  redis: startRedis,
  postgres: startPostgres,
  nats: startNats,
  rabbitMq: startRabbitMq,
  kafka: startKafkaMock,
  sqs: startSqsMock,
};
export type BrokerName = keyof typeof starters;

export function hasBrokers(): boolean {
  return ['redis-server', 'postgres', 'nats-server', 'rabbitmq-server', 'kcat'].every(findProgram);
}

/** The servers of one test file. Each starts at its first use. */
export class Brokers {
  readonly #started = new Map<BrokerName, Promise<Broker>>();

  /** For a program that needs this server, or none. */
  async environmentWith(name: BrokerName | undefined): Promise<NodeJS.ProcessEnv> {
    if (name !== undefined && !this.#started.has(name)) this.#started.set(name, starters[name]());
    const ports = name === undefined ? {} : { [name]: (await this.#started.get(name)!).port };
    return { ...process.env, PORTS: JSON.stringify(ports) };
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#started.values()].map(async (server) => (await server).stop()));
  }
}
