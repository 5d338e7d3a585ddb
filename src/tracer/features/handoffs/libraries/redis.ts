// The clients of Redis: ioredis, its fork iovalkey, and node-redis. Only an entry of a stream has an id; other items have only a payload.

import { dataProperty } from '../../../base/properties.ts';
import type { Handoffs } from '../handoffs.ts';
import type { CallObserver } from '../items.ts';
import type { Library } from '../library.ts';
import { observeListeners } from '../listenerCalls.ts';
import { onCommand, onPublication, onReply } from '../redisQueues.ts';
import { redisDatabaseOf, unknownPort } from '../redisServers.ts';

interface Command {
  readonly name: string;
  readonly args: readonly unknown[];
}

const ioredisCommand = /\/built\/Command\.js$/;
const nodeRedisClient = /\/lib\/client\/index\.js$/;
const publicationEvents = /^[ps]?message(?:Buffer)?$/;
/** The queue of node-redis does not know its client. With several servers in a thread, the server is unknown. */
let nodeRedisOptions: unknown;

export const redis: Library = {
  name: 'Redis',
  kind: 'message',
  hasTakers: true,
  packages: { ioredis: ['5.0', '7'], iovalkey: ['0.4', '1'], '@redis/client': ['1.0', '7'] },
  points: [
    // A pipeline and a cluster can send a command later, for another caller. So the send is where the command is created.
    {
      file: /\/built\/utils\/Commander\.js$/,
      call: /Command_1\.default/,
      values: 'this',
      start: (handoffs, [client]: [object]) => ({
        fulfilled: (command: Command) => onCommand(handoffs, command, command.name, () => command.args, client),
      }),
    },
    {
      file: ioredisCommand,
      inside: /_convertValue/,
      call: /resolve/,
      values: 'this',
      start: (_handoffs, [command]: [Command], [reply]: [unknown]) => onReply(command, reply),
    },
    {
      file: /\/built\/DataHandler\.js$/,
      call: /this\.redis\.emit/,
      values: 'this.redis',
      start: (handoffs, [client]: [object], args: [string, ...unknown[]]) => onEvent(handoffs, client, args[0], args),
    },
    {
      file: nodeRedisClient,
      call: /commands_queue_1\.default/,
      isOptional: true,
      values: 'this.options',
      start: (_, [options]: [unknown]) => noteClient(options),
    },
    {
      file: /\/lib\/client\/commands-queue\.js$/,
      inside: /addCommand/,
      values: 'args',
      start: (handoffs, [args]: [unknown[]]) => onCommand(handoffs, args, args[0], () => args.slice(1), nodeRedisOptions),
    },
    {
      file: /\/lib\/client\/commands-queue\.js$/,
      inside: /addBatch/,
      isOptional: true,
      values: 'commands',
      start(handoffs, [commands]: [{ args: unknown[] }[]]) {
        for (const { args } of commands) onCommand(handoffs, args, args[0], () => args.slice(1), nodeRedisOptions);
      },
    },
    {
      file: nodeRedisClient,
      inside: /_executeCommand/,
      call: /fn/,
      isAwaited: true,
      isOptional: true,
      values: 'parser.redisArgs',
      start: (_handoffs, [args]: [object]) => ({ fulfilled: (reply: unknown) => onReply(args, reply) }),
    },
    {
      file: nodeRedisClient,
      inside: /_executeCommand/,
      call: /transformReply/,
      isOptional: true,
      start: (handoffs, _, [reply]: [unknown]) => offerResult(handoffs, reply),
    },
    {
      file: nodeRedisClient,
      inside: /commandsExecutor/,
      call: /\(0,commander_1\.transformCommandReply\)/,
      isOptional: true,
      values: 'redisArgs',
      start(handoffs, [args]: [object], [, reply]: [unknown, unknown]) {
        onReply(args, reply);
        return offerResult(handoffs, reply);
      },
    },
    {
      file: /\/lib\/client\/pub-sub\.js$/,
      call: /listener/,
      values: 'listener',
      start: (handoffs, [listener]: [object], [payload, channel]: unknown[]) =>
        onPublication(handoffs, listener, channel, payload, listener, nodeRedisOptions),
    },
  ],
};

function noteClient(options: unknown): void {
  const isOnlyServer = nodeRedisOptions === undefined || redisDatabaseOf(nodeRedisOptions) === redisDatabaseOf(options);
  nodeRedisOptions = isOnlyServer ? (options ?? {}) : { port: unknownPort };
}

/** The program gets the reply in another shape. */
function offerResult({ takers }: Handoffs, reply: unknown): CallObserver | undefined {
  return takers.isOffered(reply) ? { fulfilled: (result: unknown) => takers.replaceOffer(reply, result) } : undefined;
}

function onEvent(handoffs: Handoffs, client: object, event: string, args: readonly unknown[]): CallObserver | undefined {
  const listener = publicationEvents.test(event) ? dataProperty(dataProperty(client, '_events'), event) : undefined;
  if (listener === undefined) return undefined;
  return observeListeners(handoffs, onPublication(handoffs, listener as object, args.at(-2), args.at(-1), listener, client));
}
