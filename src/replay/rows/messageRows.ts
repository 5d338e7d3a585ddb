// The messages of a run while they are matched.

import { GrowableColumns } from './growableColumns.ts';
import { empty, growColumn } from './growColumn.ts';

export class MessageRows extends GrowableColumns {
  transport: Uint8Array = empty.uint8;
  send: Int32Array = empty.int32;
  receive: Int32Array = empty.int32;
  bytes: Float64Array = empty.float64;
  name: Uint32Array = empty.uint32;
  status: Uint16Array = empty.uint16;
  reason: Uint8Array = empty.uint8;
  peer: Uint32Array = empty.uint32;
  serverPort: Uint32Array = empty.uint32;

  add(send: number, receive: number): number {
    const row = this.nextRow();
    this.send[row] = send;
    this.receive[row] = receive;
    return row;
  }

  protected override resizeColumns(capacity: number): void {
    this.transport = growColumn(this.transport, new Uint8Array(capacity));
    this.send = growColumn(this.send, new Int32Array(capacity));
    this.receive = growColumn(this.receive, new Int32Array(capacity));
    this.bytes = growColumn(this.bytes, new Float64Array(capacity));
    this.name = growColumn(this.name, new Uint32Array(capacity));
    this.status = growColumn(this.status, new Uint16Array(capacity));
    this.reason = growColumn(this.reason, new Uint8Array(capacity));
    this.peer = growColumn(this.peer, new Uint32Array(capacity));
    this.serverPort = growColumn(this.serverPort, new Uint32Array(capacity));
  }
}
