// Asks the coordinator about each message between the instances of a thread, and holds those that must wait.

import { AsyncResource } from 'node:async_hooks';
import { entryOf } from '../../model/entryOf.ts';
import { since } from '../../model/schedule/instanceRules.ts';
import type { UnheldKind } from '../../model/schedule/limits.ts';
import type { InnerMessage, Place } from '../../model/schedule/lockstep.ts';
import type { World } from './world.ts';

export function simulateInnerMessages(world: World, logLimit: (kind: UnheldKind, name: string) => void): void {
  const { link, line, parts, sites } = world;
  const operation = parts.operations.create(sites.derive('a held message', undefined, false), undefined);
  const held = new Map<number, (isLost: boolean, isLast: boolean) => void>();
  /** By sender and receiver: how many messages are held that no other may overtake. */
  const counts = new Map<string, number>();
  const hasConstantDelay = followDelays(world);
  /** `remove` is to be called when a held message has arrived or is lost. */
  const offer = (message: InnerMessage, place: Place): { readonly nth: number; readonly isHeld: boolean; readonly remove: () => void } => {
    link.readState?.();
    const pair = message.isOrdered ? `${message.from}\n${message.to}` : '';
    const [nth, count] = [world.countMessage(), counts.get(pair) ?? 0];
    const { isHeld } = line.ask('innerMessage', { ...message, nth, place, isBehind: message.isOrdered && count > 0 });
    if (isHeld) counts.set(pair, count + 1);
    const remove = (): void => {
      held.delete(nth);
      counts.set(pair, counts.get(pair)! - 1);
    };
    return { nth, isHeld, remove };
  };
  link.onInstance = (name) => line.tell({ kind: 'instance', name });
  link.onUnheld = logLimit;
  link.instanceRules = world.start.instanceRules;
  link.offerMessage = (message, release) => {
    const isOrdered = message.isOrdered || hasConstantDelay(`${message.from}\n${message.to}`);
    const offered = offer({ ...message, isOrdered }, parts.steps.running?.site.userCode ?? null);
    if (!offered.isHeld) return offered;
    const resource = new AsyncResource('HeldMessage');
    const inScope = world.scopeOf({ getAsyncId: () => resource.asyncId() }, resource);
    held.set(offered.nth, (isLost, isLast) => {
      const run = (): void => {
        if (isLast) offered.remove();
        if (!isLost) inScope(release);
      };
      parts.operations.hold(operation, { kind: 'notification', latencyMs: 0, run });
    });
    return offered;
  };
  if (world.start.instanceRules >= since.queues)
    link.offerEntry = (message, settle) => {
      // The running line is that of the reader.
      const offered = offer(message, null);
      if (offered.isHeld)
        held.set(offered.nth, (isLost) => {
          offered.remove();
          settle(isLost);
        });
      return offered;
    };
  world.add('instances', {
    keepsRunning: () => held.size > 0,
    receive(input) {
      if (input.kind === 'release') held.get(input.nth)?.(input.isLost, input.isLast);
    },
  });
}

/** The function tells whether the timers from the line of the running one have always had one duration between two nodes. */
function followDelays({ parts: { steps, timers } }: World): (pair: string) => boolean {
  const durationsMs = new Map<string, number>();
  const varying = new Set<string>();
  return (pair) => {
    const [line, ms] = [steps.running?.site.key, timers.runningMs];
    if (line === undefined || ms === undefined) return true;
    if (entryOf(durationsMs, `${line} ${pair}`, () => ms) !== ms) varying.add(line);
    return !varying.has(line);
  };
}
