// Finds a message that was published to no receiver, before the subscription of the failing call to that channel was in place.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { dataResourcesOf } from '../shared/commandResources.ts';
import { describeUse } from '../shared/describeUses.ts';
import { areUnordered } from '../shared/orderOfUses.ts';
import type { Use } from '../shared/resource.ts';
import { type Fact, factOfUses } from './fact.ts';

/** `isOwn`: whether a use is one of the failing call. */
export function findMissedMessages(trace: Trace, isOwn: (use: Use) => boolean): readonly Fact[] {
  return dataResourcesOf(trace).flatMap((channel) => {
    if (channel.kind !== 'channel') return [];
    // A traced proxy repeats each command without a call.
    const uses = channel.uses.filter(({ task }) => task >= 0);
    const subscription = uses.findLast((use) => use.verb === 'subscribe' && isOwn(use));
    if (subscription === undefined) return [];
    const publication = uses.findLast(({ verb, startNs }) => verb === 'publish' && startNs < subscription.endNs);
    if (publication === undefined || publication.command!.content!.count !== 0) return [];
    if (!areUnordered(trace, channel, publication, subscription)) return [];

    const published = describeUse(trace, publication, subscription);
    const subscribed = describeUse(trace, subscription, publication);
    const message = Number.isFinite(subscription.endNs)
      ? translatableText(
          '{0} came {1} before Redis confirmed {2} for the same channel.',
          published,
          { ns: subscription.endNs - publication.startNs },
          subscribed,
        )
      : translatableText('{0} came while Redis had not confirmed {1} for the same channel.', published, subscribed);
    return factOfUses(trace, message, publication, [publication, subscription]) ?? [];
  });
}
