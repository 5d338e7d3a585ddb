// Remembers which sockets lead to a service.

import { ReturnsItsArgument } from '../../base/promiseStamp.ts';

/** Stores on a handle what it is connected to; null for anything but a service. */
export class HandleStamp extends ReturnsItsArgument {
  readonly #connection: object | null;

  constructor(handle: object, connection: object | null) {
    super(handle);
    this.#connection = connection;
  }

  static of<Connection>(handle: object | null | undefined): Connection | null | undefined {
    return handle && #connection in handle ? ((handle as HandleStamp).#connection as Connection | null) : undefined;
  }
}

/** Whether the handle is connected to a database or a broker whose commands are recorded. */
export function isService(handle: object): boolean {
  return Boolean(HandleStamp.of(handle));
}
