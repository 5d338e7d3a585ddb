// Names a publication of a broker after its content, or else after its channel.

import type { MessageNames } from './messageNames.ts';
import { nameInData } from './packetNames.ts';

/** The name is empty if neither has one. `values`: the fields of `--message-fields` as JSON, or empty. */
export function readPublication(channel: string, payload: string, names: MessageNames): { readonly name: string; readonly values: string } {
  names.begin();
  const name = nameInData(payload, names);
  return { values: names.takeValues(), name: name || names.ofTopic('', channel) };
}
