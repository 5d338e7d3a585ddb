// Groups the commands of a run by the tables, keys, channels and connections that they use.

import { entryOf } from '../../model/entryOf.ts';
import type { ValueHash } from '../../model/trace/commandContent.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { commandsOf, connectionsOf, endedAt, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { accessesByCommand, isWrite, type RowAccess } from '../databases/rowAccesses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Resource, ResourceKind, Use, Verb } from './resource.ts';
import { settingChangeOf } from './settingChanges.ts';

/** The shapes of Redis whose inputs are channels. A pattern is no channel. */
const publishes = /^S?PUBLISH /;
const subscribes = /^S?SUBSCRIBE /;

/** Without the commands whose contents are not recorded, and without SQL that is not understood. O(commands) once per trace. */
export const dataResourcesOf: (trace: Trace) => readonly Resource[] = oncePerTrace((trace) => {
  const resources = new Map<string, Resource & { readonly uses: Use[] }>();
  const add = (kind: ResourceKind, id: string | number, name: string, command: Command, verb: Verb): void => {
    const { uses } = entryOf(resources, `${kind} ${id}`, () => ({ kind, name, location: null, uses: [] }));
    if (uses.at(-1)?.command !== command) uses.push(useOf(trace, command, verb));
  };

  for (const command of commandsOf(trace)) {
    const { service, peer, content } = command;
    if (content === undefined) continue;
    const accesses = accessesByCommand(trace).get(command);
    const channelVerb = channelVerbOf(command);
    const addKey = (key: ValueHash | undefined, verb: Verb): void => {
      if (key) add('key', `${peer} ${content.database} ${key}`, service, command, verb);
    };

    if (service !== 'Redis') for (const each of accesses ?? []) add('table', each.table, each.statement.table, command, verbOf(each));
    // A proxy or another node of a cluster has another address, but the same channels.
    else if (channelVerb !== undefined)
      for (const channel of content.inputs.filter(Boolean)) add('channel', channel, service, command, channelVerb);
    else if (accesses === undefined) addKey(content.inputs[0], 'send');
    else for (const each of accesses) addKey(each.named[0]?.get('key'), verbOf(each));
  }
  return [...resources.values()];
});

/** O(commands) once per trace. */
export const connectionResourcesOf: (trace: Trace) => readonly Resource[] = oncePerTrace((trace) =>
  connectionsOf(trace).map((commands) => ({
    kind: 'connection',
    name: commands[0].service,
    location: null,
    uses: commands.map((command) => useOf(trace, command, settingChangeOf(trace, command) === undefined ? 'send' : 'set')),
  })),
);

const connectionNumbersOf = oncePerTrace((trace) => {
  const byThread = Map.groupBy(connectionsOf(trace), ([first]) => threadOf(trace, first));
  const numbers = new Map<Command, number>();
  for (const connections of byThread.values())
    for (const [at, commands] of connections.entries()) for (const command of commands) numbers.set(command, at + 1);
  return numbers;
});

/** From 1 within each thread, in the order of their first commands. The recorded ids only tell connections apart. */
export function connectionNumberOf(trace: Trace, command: Command): string {
  return String(connectionNumbersOf(trace).get(command));
}

export function channelVerbOf({ service, content }: Command): 'publish' | 'subscribe' | undefined {
  if (service !== 'Redis' || content === undefined) return undefined;
  if (publishes.test(content.shape)) return 'publish';
  return subscribes.test(content.shape) ? 'subscribe' : undefined;
}

export function useOf(trace: Trace, command: Command, verb: Verb = 'send'): Use {
  return {
    verb,
    thread: threadOf(trace, command),
    task: callsOf(trace).byCommand.get(command)?.task ?? -1,
    source: 0,
    startNs: sentAt(trace, command),
    endNs: endedAt(trace, command),
    command,
  };
}

function verbOf(access: RowAccess): Verb {
  const { verb, lock, assigned, relative } = access.statement;
  if (!isWrite(access)) return verb === 'lock' || lock === 'exclusive' ? 'lock' : 'read';
  return assigned.size > 0 && relative.size === assigned.size ? 'append' : 'write';
}
