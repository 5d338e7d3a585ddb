// Names the packets of MQTT 3 and 5 after their type and their topic.

import { nameInJson, startsWithLength, textOf } from './jsonNames.ts';
import type { MessageNames } from './messageNames.ts';

/** By the upper four bits of the first byte. */
const packetTypes = `- CONNECT CONNACK PUBLISH PUBACK PUBREC PUBREL PUBCOMP SUBSCRIBE SUBACK UNSUBSCRIBE UNSUBACK PINGREQ PINGRESP
  DISCONNECT AUTH`.split(/\s+/);

/** Whether the first write of a stream is the CONNECT of a client, or the CONNACK of a broker. `bytes`: of the write. */
export function startsMqtt(head: Uint8Array, length: number, bytes: number): boolean {
  if (length < 4) return false;
  if (head[0] === 0x20) return isConnack(head, length, bytes);
  const name = head[1]! < 0x80 ? 4 : 5;
  const start = head[0] === 0x10 && length >= name + 4 ? textOf(head, name, name + 4) : '';
  return start === 'MQTT' || start === 'MQIs';
}

function isConnack(head: Uint8Array, length: number, bytes: number): boolean {
  if (head[2]! > 1) return false;
  // In version 3, its four bytes are also the little-endian length 544.
  if (head[1] === 2) return head[3]! <= 5 && !startsWithLength(head, length);
  // In version 5, the properties and their length follow the two bytes.
  return head[1] === head[4]! + 3 && head[1]! + 2 <= bytes;
}

/** `first`: the first byte of the packet. `body`: what follows its length. */
export function nameInMqtt(first: number, body: Uint8Array, length: number, names: MessageNames): string {
  const type = packetTypes[first >> 4]!;
  if (type === 'CONNECT' || type === 'CONNACK' || type === 'AUTH' || type === 'PINGREQ' || type === 'PINGRESP')
    return names.asHandshake(type);
  if (type !== 'PUBLISH' && type !== 'SUBSCRIBE' && type !== 'UNSUBSCRIBE') return names.byProtocol(type === '-' ? '' : type);
  let start = type === 'PUBLISH' ? 0 : 2;
  // Version 5 has a length of properties after the id of the packet. The length of a short topic starts with 0, but is not 0.
  if (start === 2 && (body[2] !== 0 || body[3] === 0)) start += 1 + body[2]!;
  const end = start + 2 + body[start]! * 256 + body[start + 1]!;
  if (start + 2 > length || end > length) return names.byProtocol(type);
  if (type === 'PUBLISH' && names.hasChosenFields) {
    const payload = end + ((first & 6) === 0 ? 0 : 2);
    nameInJson(body, body[payload] === 0 ? payload + 1 : payload, length, names);
  }
  return names.byProtocol(names.ofTopic(`${type} `, textOf(body, start + 2, end)) || type);
}
