// Names a publication of a broker after its content, or else after its channel.

import type { MessageNames } from './messageNames.ts';
import { nameInData } from './packetNames.ts';

/** Empty if neither has a name. */
export function nameOfPublication(channel: string, payload: string, names: MessageNames): string {
  names.begin();
  const name = nameInData(payload, names);
  // Its values must not go to the next message.
  names.begin();
  return name || names.ofTopic('', channel);
}
