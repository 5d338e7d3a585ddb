// Datagrams. Each travels alone, so it can be lost, be repeated or overtake another one.

import type { Deed, Input } from '../../model/schedule/lockstep.ts';
import { type Addresses, asSeenBy, isMulticast, targetOf } from './addresses.ts';
import type { Overtakings } from './overtakings.ts';
import type { Message, SimulatedNode, Stage } from './stage.ts';

type Datagram = Extract<Deed, { kind: 'datagram' }>;

interface Network {
  readonly stage: Stage;
  readonly addresses: Addresses;
  readonly overtakings: Overtakings;
}

export function isReachable(addresses: Addresses, { to: { host } }: Datagram): boolean {
  return addresses.isLocal(targetOf(host)) || addresses.isBroadcast(host) || isMulticast(host);
}

export function sendDatagram(
  { stage, addresses, overtakings }: Network,
  from: SimulatedNode,
  { id, to, text, sent, sentNs, isConnected }: Datagram,
): void {
  const target = { ...to, host: targetOf(to.host) };
  const bound = addresses.find(id)!.address;
  const source = { host: addresses.sourceFor(target.host, bound.host), port: bound.port };
  const message: Message = { ...sent, from, atMs: stage.nowMs, transport: 'datagram', copies: [] };
  const receivers = addresses.receiversOf('udp', target);
  for (const receiver of receivers) {
    const { node } = receiver;
    const input: Input = { kind: 'datagram', id: receiver.id, text, sentNs, from: asSeenBy(receiver, source) };
    const lane = { items: [] };
    const item = stage.agenda.add(lane, stage.arrivalMs(from, node), () => {
      overtakings.noteArrived(message, node, stage.nowMs);
      if (addresses.find(receiver.id) !== undefined && !stage.isCut(from, node)) stage.deliver(node, { ...input }, message);
    });
    overtakings.noteSent(message, node);
    message.copies.push({ to: node, lane, item, lose: () => void lane.items.splice(0) });
  }
  const answers = addresses.ownerOf('udp', target)?.process.hasPower ?? true;
  if (receivers.length === 0 && isConnected && answers)
    stage.agenda.at(stage.arrivalMs(from, from), () => stage.deliver(from, { kind: 'unreachable', id }));
  stage.noteSent(message);
}
