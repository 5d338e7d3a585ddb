// Publishes what each copy of a request does outside of databases and HTTP. All of its writes to one connection or file are one effect.

import type { ServerResponse } from 'node:http';
import { entryOf } from '../../model/entryOf.ts';
import { safeMethods } from '../../model/schedule/trials.ts';
import { type NoticedEffect, watchEffects } from '../effects/watchEffects.ts';
import { Sites } from '../sites.ts';
import type { WatchedThread } from '../watchProgram.ts';
import { type Copy, copyContext, findSender, publish } from './copyContext.ts';

export function publishEffectsOfCopies(thread: WatchedThread, isRunning: (trial: string) => boolean): void {
  const { internals, project, scripts } = thread;
  const sites = new Sites(internals, project, { name: '', write: () => undefined }, scripts);
  const usedChannels = new WeakMap<Copy, Set<NoticedEffect['channel']>>();
  watchEffects(thread, sites, {
    isFollowed() {
      const copy = copyContext.getStore();
      return copy !== undefined && isRunning(copy.trial);
    },
    onEffect({ kind, target, channel }) {
      const copy = copyContext.getStore()!;
      const used = entryOf(usedChannels, copy, () => new Set());
      if (used.has(channel) || isResponseOfTrial(channel)) return;
      used.add(channel);
      publish({ step: kind, ...copy, effect: { kind, target } });
    },
  });
}

/** Another response can be a stream of events that some client has opened earlier. */
function isResponseOfTrial(channel: NoticedEffect['channel']): boolean {
  const request = (channel as { readonly _httpMessage?: ServerResponse | null })._httpMessage?.req;
  if (request === undefined) return false;
  return !safeMethods.includes(request.method!) || findSender(request) !== undefined;
}
