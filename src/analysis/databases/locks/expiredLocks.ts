// Finds a lock in Redis that has expired under its holder.
//
//     first     SET lock #a NX PX → OK ──────────────────────────── DEL lock, or a script that gets the key and #a
//     second                              SET lock #b NX PX → OK          nobody had deleted the key, so it had expired

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf } from '../../attribution/commandCalls.ts';
import { commandsOf, endedAt, sentAt } from '../../attribution/commandFacts.ts';
import { callersOf } from '../races/callers.ts';

export interface ExpiredLock {
  readonly grant: Command;
  readonly nextGrant: Command;
  /** It shows that the first call still took itself for the holder. */
  readonly release: Command;
}

const lease = /^SET (?!.*\bGET\b)(?=.*\bNX\b)(?=.*\b[EP]X)/;
const releasing = /^(?:DEL|DELEX|DELIFEQ|UNLINK|EVAL|EVALSHA|FCALL) /;
const maxLaterReleases = 16;

/** O(commands × log commands). */
export function findExpiredLocks(trace: Trace): readonly ExpiredLock[] {
  const byKey = new Map<string, { grants: Command[]; releases: Command[] }>();
  for (const command of commandsOf(trace)) {
    const { service, peer, content } = command;
    if (service !== 'Redis' || content === undefined) continue;
    const keyOf = (hash: number): string => `${peer} ${content.database} ${hash}`;
    if (isLease(command)) entryOf(byKey, keyOf(content.inputs[0]), () => ({ grants: [], releases: [] })).grants.push(command);
    else if (releasing.test(content.shape)) for (const hash of content.inputs) byKey.get(keyOf(hash))?.releases.push(command);
  }
  return [...byKey.values()].flatMap(({ grants, releases }) =>
    grants.slice(1).flatMap((nextGrant, at) => {
      const grant = grants[at];
      const first = countBefore(releases.length, (each) => sentAt(trace, releases[each]) < endedAt(trace, grant));
      const later = releases.slice(first, first + maxLaterReleases);
      const mayBeReleased = later.some((each) => sentAt(trace, each) < endedAt(trace, nextGrant));
      const release = mayBeReleased ? undefined : later.find((each) => isOfHolder(trace, each, grant, nextGrant));
      return release === undefined ? [] : { grant, nextGrant, release };
    }),
  );
}

/** Whether a command has set a key of Redis that did not exist, and that expires. */
export function isLease({ service, content }: Command): boolean {
  return service === 'Redis' && content !== undefined && content.count > 0 && lease.test(content.shape);
}

/** Whether a command deletes the key of a lease, or passes it to a script. */
export function releases({ content }: Command, grant: Command): boolean {
  return content !== undefined && releasing.test(content.shape) && content.inputs.includes(grant.content!.inputs[0]);
}

function isOfHolder(trace: Trace, release: Command, grant: Command, nextGrant: Command): boolean {
  const [releaser, holder, successor] = [release, grant, nextGrant].map((command) => {
    const call = callsOf(trace).byCommand.get(command);
    return call === undefined ? [] : callersOf(trace, call, sentAt(trace, command)).map(({ task }) => task);
  });
  return successor.length > 0 && releaser.some((task) => holder.includes(task) && !successor.includes(task));
}
