// Recognizes a server that has run before and has lost its data. It has forgotten its votes and entries, so it must not take part.
//
// Each new log file gets a random token. Every message carries the tokens that its sender knows, and every server saves those that it
// learns. A server with an empty folder therefore has another token than the one that the others know:
//
//     b, first start       b: x1 ──→ a ──→ c       a and c save "b: x1"
//     b, empty folder      b: y2 ──→ c             c ignores the message
//                          b ←────── c: "b: x1"    b refuses to continue
//
// Only a leader that adds a server lets it replace its token. The generation then says which of two tokens is the newer one.

import { randomBytes } from 'node:crypto';
import type { ServerId } from './core/messages.ts';

interface Identity {
  readonly token: string;
  /** 0 for a member of the new cluster, and more for a server that was added. −1 while it waits to be added. */
  readonly generation: number;
}

export type Identities = Readonly<Record<ServerId, Identity>>;

/** What each message says besides its content. */
export interface Introduction {
  readonly identities?: Identities;
  /** Set by a leader that is adding the receiver to the cluster. */
  readonly isInvitation?: true;
}

/** `stranger`: the sender has lost its data. `dataLost`: the receiver has. */
type Meeting = { readonly kind: 'stranger' | 'dataLost' } | { readonly kind: 'known'; readonly identities: Identities };

export function createIdentity(isWaitingToJoin: boolean): Identity {
  return { token: randomBytes(6).toString('hex'), generation: isWaitingToJoin ? -1 : 0 };
}

/** Judges a message to the server `id`. The result has the same object as `known` if the message says nothing new. */
export function meet(id: ServerId, known: Identities, message: Introduction & { readonly from: ServerId }): Meeting {
  const { from, identities: told = {}, isInvitation } = message;
  if (isDisplaced(told[from], known[from])) return { kind: 'stranger' };

  const own = known[id]!;
  // Only members get messages without an invitation, so a server that still waits for one was a member before.
  const needsInvitation = own.generation < 0 || isDisplaced(own, told[id]);
  if (needsInvitation && !isInvitation) return { kind: 'dataLost' };

  const news = Object.entries(told).filter(([each, { generation }]) => each !== id && generation > (known[each]?.generation ?? -1));
  if (needsInvitation) news.push([id, { token: own.token, generation: (told[id]?.generation ?? 0) + 1 }]);
  return { kind: 'known', identities: news.length === 0 ? known : { ...known, ...Object.fromEntries(news) } };
}

function isDisplaced(claimed: Identity | undefined, known: Identity | undefined): boolean {
  if (claimed === undefined || known === undefined) return false;
  return claimed.token !== known.token && claimed.generation <= known.generation;
}

/** The server must not take part in its cluster. The message says what to do. */
export class MissingDataError extends Error {
  constructor(id: ServerId, folder: string, reason: 'emptyFolder' | 'knownToOthers') {
    const problem =
      reason === 'emptyFolder'
        ? `Server ${id} has no data in ${folder}. If it has never run, start it with --first-start.`
        : `Server ${id} has run before, but ${folder} does not contain its data. It must not vote, because it has forgotten its promises.`;
    const advice = [
      'If its data is in another folder, name that with --folder. If its data is lost, let it rejoin:',
      `  1. Remove it: POST {"ID":"${id}"} to /v3/cluster/member/remove of another server.`,
      '  2. Start it with an empty folder, and with --listen ADDRESS instead of --members.',
      `  3. Add it: POST {"ID":"${id}","peerURLs":["http://ADDRESS"]} to /v3/cluster/member/add.`,
    ];
    super([problem, ...advice].join('\n'));
  }
}
