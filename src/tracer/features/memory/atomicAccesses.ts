// Records the calls of `Atomics`, each with the tickets between which it took effect.
//
// A thread that spins would use up the budget at once. So a read has no step if it repeats an earlier one, and no thread has written the
// cell since. Each write first raises a shared version, which the offset of the cell selects.

import type { MemoryStep } from '../../../model/kinds/memorySteps.ts';
import { guarded } from '../../base/guard.ts';
import type { Method } from '../../base/patch.ts';
import { toInteger } from '../../sources/memoryMethods.ts';
import type { AtomicCall } from '../../sources/memoryOrder.ts';
import { processCells } from '../../sources/sharedBuffers.ts';
import { lengthOf, type MemoryLog } from './memoryLog.ts';
import type { PlainAccesses } from './plainAccesses.ts';

interface Cell {
  readonly site: number;
  readonly view: Int32Array;
  readonly index: number;
  readonly buffer: number;
  readonly offset: number;
  readonly bytes: number;
}

/** It has no view, which would keep the memory from being freed. */
interface LastUse extends Pick<Cell, 'buffer' | 'offset' | 'bytes'> {
  readonly version: number;
  /** The sites that have read this version in this epoch. */
  readonly sites: Record<number, true>;
  readonly epoch: number;
  /** For a write, `MemoryLog.records` after it. */
  readonly records: number;
}

const part = 'shared memory';
// Captured at startup, because they are patched.
const { add, load } = Atomics;
const nothing = (): void => {};

const slotOf = ({ offset }: Cell): number => processCells.versions + ((offset >>> 2) % (processCells.count - processCells.versions));

/** Whether two values certainly differ as elements of this size. */
function differ(value: unknown, other: unknown, bytes: number): boolean {
  if (typeof value === 'bigint') return typeof other === 'bigint' && (value - other) % 2n ** 64n !== 0n;
  return typeof other === 'number' && ((value as number) ^ other) << (32 - 8 * bytes) !== 0;
}

/** `otherRecords`: see `PlainAccesses`. */
export function recordAtomics(
  log: MemoryLog,
  plain: PlainAccesses,
  otherRecords: () => number,
  takeSite: (last: unknown) => number,
): AtomicCall {
  const lastUses: LastUse[] = [];
  let writes = 0;
  const cellOf = (view: unknown, key: unknown, last: unknown): Cell | undefined => {
    const site = takeSite(last);
    const shared = log.recorder.isBusy ? null : log.viewOf(view);
    const index = toInteger(key);
    if (shared === null || shared.isDataView || !(index >= 0 && index < lengthOf(view, false))) return undefined;
    return {
      site,
      view: view as Int32Array,
      index,
      buffer: shared.buffer,
      offset: shared.offset + index * shared.width,
      bytes: shared.width,
    };
  };
  const start = (cell: Cell, step: MemoryStep): number => {
    plain.endEpoch();
    const ticket = log.takeTicket();
    if (step !== 'atomic read' && cell.bytes > 0) add(log.cells, slotOf(cell), 1);
    return ticket;
  };
  const finish = (cell: Cell, step: MemoryStep, ticket: number): void => {
    // It is read before the tickets, so each write that it counts has started within this step or earlier.
    const version = load(log.cells, slotOf(cell));
    const { site, buffer, offset, bytes } = cell;
    log.step(step, site, buffer, offset, bytes, { ticket, overlap: log.ticketsAfter(ticket) });
    if (step !== 'atomic read') writes++;
    const last = lastUseOf(cell);
    const sites = { ...(last?.version === version && last.sites), [site]: true } as const;
    if (cell.bytes > 0 && (step === 'atomic read' || step === 'atomic update'))
      lastUses[slotOf(cell)] = {
        buffer,
        offset,
        bytes,
        version,
        sites,
        epoch: otherRecords() + writes,
        records: step === 'atomic read' ? -1 : log.records,
      };
  };
  /** With `expected`, the operation has only read if it returns something else. */
  const run = (cell: Cell, step: MemoryStep, operation: Method, a?: unknown, b?: unknown, expected?: unknown): unknown => {
    const ticket = guarded(part, start, cell, step) ?? 0;
    let outcome: MemoryStep = 'failed';
    try {
      const result = operation(cell.view, cell.index, a, b);
      outcome = differ(result, expected, cell.bytes) ? 'atomic read' : step;
      return result;
    } finally {
      guarded(part, finish, cell, outcome, ticket);
    }
  };
  const lastUseOf = (cell: Cell): LastUse | undefined => {
    const last = lastUses[slotOf(cell)];
    const isSame = last?.buffer === cell.buffer && last.offset === cell.offset && last.bytes === cell.bytes;
    return isSame && last.epoch === otherRecords() + writes ? last : undefined;
  };
  const read = (cell: Cell): unknown => {
    const value = load(cell.view, cell.index);
    const last = lastUseOf(cell);
    return last?.sites[cell.site] && last.version === load(log.cells, slotOf(cell)) ? value : run(cell, 'atomic read', load as Method);
  };
  /** The thread can be terminated while it sleeps, so no ticket stays open meanwhile. */
  const wait = (cell: Cell, operation: Method, value: unknown, timeout: unknown): unknown => {
    const waiters = { ...cell, bytes: 0 };
    run(cell, 'atomic read', nothing);
    run(waiters, 'atomic update', nothing);
    const result = operation(cell.view, cell.index, value, timeout);
    const outcome = typeof result === 'string' ? result : (result as { readonly value: unknown }).value;
    if (outcome === 'not-equal') run(cell, 'earlier atomic read', nothing);
    run(waiters, 'atomic update', nothing);
    return result;
  };
  /** An exchange that repeats the last step, and finds its own value, has only read. */
  const exchange = (cell: Cell, operation: Method, value: unknown): unknown => {
    const isRepeated = lastUseOf(cell)?.records === log.records && load(cell.view, cell.index) === value && read(cell) === value;
    if (!isRepeated) return run(cell, 'atomic update', operation, value);
    lastUses[slotOf(cell)] = { ...lastUses[slotOf(cell)]!, records: log.records };
    // An element is never −0.
    return value === 0 ? 0 : value;
  };
  const compareExchange = (cell: Cell, operation: Method, expected: unknown, value: unknown): unknown => {
    const willFail = lastUseOf(cell) && typeof value === typeof expected && differ(load(cell.view, cell.index), expected, cell.bytes);
    const found = willFail && read(cell);
    return willFail && differ(found, expected, cell.bytes) ? found : run(cell, 'atomic update', operation, expected, value, expected);
  };
  return (name, operation, view, index, a, b) => {
    const cell = guarded(part, cellOf, view, index, b ?? a ?? index);
    if (cell === undefined) return operation(view, index, a, b);
    if (name === 'load') return read(cell);
    if (name === 'exchange') return exchange(cell, operation, a);
    if (name === 'compareExchange') return compareExchange(cell, operation, a, b);
    if (name === 'wait' || name === 'waitAsync') return wait(cell, operation, a, b);
    return run(name === 'notify' ? { ...cell, bytes: 0 } : cell, name === 'store' ? 'atomic write' : 'atomic update', operation, a);
  };
}
