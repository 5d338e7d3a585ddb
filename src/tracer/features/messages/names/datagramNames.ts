// Names datagrams. Node.js looks up the address before it sends one, so the calls of the sender are read in `Socket.send`.

import type { MessageNames } from './messageNames.ts';
import { nameInData } from './packetNames.ts';
import { hasRange, sizeOfDatagram, WaitingDatagrams } from './waitingDatagrams.ts';

export class DatagramNames {
  readonly #names: MessageNames;
  readonly #paths = new WaitingDatagrams<string>();

  constructor(names: MessageNames) {
    this.#names = names;
  }

  /** To be called after the record of the send. `port`: undefined if the socket is connected. */
  record(buffers: readonly Uint8Array[], bytes: number, port: number | undefined): void {
    const names = this.#names;
    if (!names.isThorough) return;
    names.begin();
    const name = nameInData(buffers, names);
    names.record(names.isPoor(name) ? names.withPath(name, this.#paths.take(bytes, port) ?? '') : name, 0);
  }

  /** `args`: those of `Socket.send`. */
  remember(args: readonly unknown[]): void {
    const names = this.#names;
    const bytes = names.isThorough ? sizeOfDatagram(args) : -1;
    if (bytes < 0) return;
    names.begin();
    if ((hasRange(args) && args[1] !== 0) || names.isPoor(nameInData(args[0], names))) this.#paths.add(args, names.pathOfSender(bytes));
  }
}
