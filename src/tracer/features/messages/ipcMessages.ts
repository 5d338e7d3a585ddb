// Detects Node's internal messages on IPC channels by their serialized form.

/** The maximum length of the first part of a message, which contains Node's command. */
const headUnits = 100;

/** The start of an object whose first property is `cmd`, in both serialization formats, up to the property's value. */
const cmdAsJson = '{"cmd":"';
const cmdAsClone = 'o"\u0003cmd"'; // One byte with the length of the value follows.

/**
 * Whether the data is an internal message of Node, such as those of `cluster` or an acknowledgement.
 * A message that the program sends with a handle is wrapped by Node, but still counts as the program's.
 */
export function isNodeInternal(data: unknown): boolean {
  if (typeof data === 'string') {
    return isNodeCommand(data.slice(0, headUnits), cmdAsJson, 0, `"msg":${cmdAsJson}`);
  }
  if (!Buffer.isBuffer(data)) return false;
  // The object follows the message length and the version of the serialization format.
  return isNodeCommand(data.toString('latin1', 0, headUnits), cmdAsClone, 1, `"\u0003msg${cmdAsClone}`);
}

/** `lengthUnits`: the size of the length field before a value. `innerStart`: the start of a wrapped message. */
function isNodeCommand(head: string, start: string, lengthUnits: number, innerStart: string): boolean {
  const at = head.indexOf(start);
  if (at < 0 || at > 10 * lengthUnits) return false;
  const command = head.slice(at + start.length + lengthUnits);
  if (!command.startsWith('NODE_')) return false;
  if (!command.startsWith('NODE_HANDLE"')) return true;
  const inner = command.indexOf(innerStart);
  return inner >= 0 && command.startsWith('NODE_', inner + innerStart.length + lengthUnits);
}
