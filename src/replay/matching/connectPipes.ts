// Connects the ends of stdio pipes, by the operating system's names of the pipes, or else by child process and file descriptor.
//
//   parent:  12.1p  own 9.70  child's 9.71         child:  12.1c  own 9.71        another child, given the parent's end:  13.0c  own 9.70
//            └── side p of this pipe                       └── side c                                                      └── side p

import { type Connection, haveConsistentTimes, newSide, type StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

interface PipeEnd {
  readonly endpoint: ThreadEndpoint;
  /** `<pid>.<descriptor>` of the child. */
  readonly child: string;
  /** `p` for the parent, `c` for the child, `f` for a FIFO, whose ends have the same name. */
  readonly role: string;
  readonly own: string;
  /** Name of the child's end, if the parent knows it; otherwise `-`. */
  readonly childEnd: string;
}

interface Pipe {
  readonly left: StreamSide[];
  readonly right: StreamSide[];
}

/** O(endpoints + rows). */
export function connectPipes(threadEndpoints: readonly ThreadEndpoint[]): readonly Connection[] {
  const ends = threadEndpoints.map(readKey);
  const sideOf = new Map<string, readonly [pipe: string, isLeft: boolean]>();
  for (const { role, child, own, childEnd } of ends) {
    if (role !== 'p') continue;
    sideOf.set(own, [child, true]);
    if (childEnd !== '-') sideOf.set(childEnd, [child, false]);
  }
  const pipes = new Map<string, Pipe>();
  for (const { endpoint, child, role, own } of ends) {
    if (endpoint.out.length === 0 && endpoint.in.length === 0) continue;
    const [pipe, isLeft] =
      role === 'f' ? [`fifo ${own}`, endpoint.out.length > 0] : ((role === 'c' ? sideOf.get(own) : null) ?? [child, role === 'p']);
    let sides = pipes.get(pipe);
    if (sides === undefined) {
      sides = { left: [], right: [] };
      pipes.set(pipe, sides);
    }
    (isLeft ? sides.left : sides.right).push(newSide([endpoint]));
  }
  return [...pipes.values()].flatMap(connect);
}

function readKey(endpoint: ThreadEndpoint): PipeEnd {
  const [pid = '', own = '-', childEnd = '-'] = endpoint.of.endpoints[endpoint.index].key.split(' ');
  return { endpoint, child: pid.slice(0, -1), role: pid.slice(-1), own, childEnd };
}

/**
 * Connects two sides only if both have counted the same number of bytes. Otherwise their offsets can't be compared: several processes may
 * share an end, or the program may have written to the descriptor directly instead of through its stream.
 */
function connect({ left, right }: Pipe): readonly Connection[] {
  if (left.length === 0 || right.length === 0) return [...left, ...right].map((near) => ({ near, far: null }));
  const [near, far] = [left[0], right[0]];
  const isCertain =
    left.length === 1 && right.length === 1 && hasReadAll(near, far) && hasReadAll(far, near) && haveConsistentTimes(near, far);
  return isCertain ? [{ near, far }] : [...left, ...right].map((side) => ({ near: side, far: 'ambiguous' }));
}

/** A reader that was killed has read all that was written until its last read. */
function hasReadAll(reader: StreamSide, writer: StreamSide): boolean {
  if (reader.read === writer.written) return true;
  const [to, from] = [reader.threadEndpoints[0], writer.threadEndpoints[0]];
  if (reader.read === 0 || to.of.endpoints[to.index].closedNs !== null) return false;
  const { start, timeNs } = from.of.operations;
  const unread = from.out.find((row) => start[row] === reader.read);
  return unread !== undefined && timeNs[unread] > to.of.operations.timeNs[to.in[to.in.length - 1]];
}
