// The probes and patches with which `--variables` sees the accesses of shared memory. See transform/values/memoryProbes.ts.

import { guarded } from '../../base/guard.ts';
import { util } from '../../base/nodeUtil.ts';
import { prepareMemoryMethods } from '../../sources/memoryMethods.ts';
import { interceptAtomics } from '../../sources/memoryOrder.ts';
import { processCells } from '../../sources/sharedBuffers.ts';
import { topicOf } from '../../sources/topics.ts';
import { evaluate, type Operand, peekExactly, unreadable } from '../sharedState/operands.ts';
import { recordAtomics } from './atomicAccesses.ts';
import { HandedMemory } from './handedMemory.ts';
import { lengthOf, type MemoryLog } from './memoryLog.ts';
import { PlainAccesses } from './plainAccesses.ts';

const part = 'shared memory';
const { isView } = ArrayBuffer;
const { is } = Object;

/** `otherRecords`: see `PlainAccesses`. */
export function createMemoryProbes(log: MemoryLog, otherRecords: () => number): object {
  const plain = new PlainAccesses(log, otherRecords);
  const call: { site: number; last: unknown } = { site: 0, last: undefined };
  const takeSite = (last: unknown): number => {
    if (!is(last, call.last) || log.recorder.isBusy) return 0;
    const { site } = call;
    call.site = 0;
    return site;
  };
  let atomicCalls = 0;
  const takeAtomicSite = (last: unknown): number => {
    atomicCalls++;
    return takeSite(last);
  };
  interceptAtomics(log, recordAtomics(log, plain, otherRecords, takeAtomicSite));
  log.onFirstBuffer = prepareMemoryMethods({
    takeSite,
    created: (buffer) => log.idOf(buffer, 'created'),
    orderings: () => otherRecords() + atomicCalls,
    isShared: (view) => log.isOn && log.viewOf(view, true) !== null,
    lengthOf: (view) => (util.types.isTypedArray(view) ? lengthOf(view, false) : NaN),
    used: (site, isWrite, view, from, count) => log.hasBudget && plain.add(site, isWrite, view, from, count),
    usedAgain: (site, view, offset, bytes) => !log.hasBudget || (site !== 0 && plain.tryAdd(site, view, offset, bytes)),
  });
  // The receiver of a message may terminate this thread.
  for (const event of ['posting', 'afterActivity', 'beforeEnd'] as const)
    topicOf(event).listen(part, () => {
      call.site = 0;
      call.last = undefined;
      plain.endEpoch();
    });
  const hasMemory = log.cells.subarray(processCells.hasMemory);
  const element = (site: number, isWrite: boolean, view: unknown, key: unknown): object | undefined => {
    if (!isView(view) || !log.hasBudget) return undefined;
    if (typeof key !== 'number' || !plain.tryAdd(site, view, key, 1)) plain.element(site, isWrite, view, key);
    return plain.recent[site];
  };
  const quoted = (site: number, isWrite: boolean, object: Operand, key: Operand | undefined, addend: number): void => {
    const view = evaluate(object);
    if (!isView(view)) return;
    const index = key && evaluate(key);
    if (typeof index === 'number') plain.element(site, isWrite, view, index + addend);
    else if (index === undefined) plain.add(site, isWrite, view, NaN, NaN);
    else if (addend === 0) plain.element(site, isWrite, view, index);
  };
  const destructured = (site: number, source: Operand | undefined, key: Operand | undefined, value: Operand | undefined): void => {
    const view = source === undefined ? unreadable : evaluate(source, peekExactly);
    if (view !== unreadable) return quoted(site, false, [view], key, 0);
    const element = value === undefined ? unreadable : evaluate(value, peekExactly);
    if (element === unreadable || typeof element === 'number' || typeof element === 'bigint') plain.addUnknownRead(site);
  };
  const handed = new HandedMemory(log, plain);
  const handOver = (site: number, value: object, callee: Operand | undefined): void =>
    handed.add(site, value, callee && evaluate(callee, peekExactly));
  return {
    /** Its first element is 0 until the process has shared memory. */
    memoryFlag: (): Int32Array => hasMemory,
    /** An access in a loop, which compares the next one with the result. */
    accessInLoop: element,
    readElement(site: number, key: unknown, view: unknown): unknown {
      if (hasMemory[0]) element(site, false, view, key);
      return key;
    },
    updateElement(site: number, key: unknown, view: unknown): unknown {
      if (hasMemory[0]) element(site, true, view, key);
      return key;
    },
    writeElement(site: number, value: unknown, view: unknown, key: unknown): unknown {
      if (hasMemory[0]) element(site, true, view, key);
      return value;
    },
    /** The start of the operand of a global function. `Buffer` has a getter, which no operand follows. */
    globals: { __proto__: globalThis, Buffer },
    /** A function that may have no probes gets this value. */
    handOver(site: number, value: unknown, callee?: Operand): unknown {
      if (handed.mayHaveMemory(site, value)) guarded(part, handOver, site, value, callee);
      return value;
    },
    spreadFields(site: number, value: unknown): unknown {
      if (isView(value) && log.isOn) guarded(part, quoted, site, false, [value], undefined, 0);
      return value;
    },
    /** Whether `quotedElement` is needed, which takes an element as operands. */
    checksMemory: (): boolean => log.isOn,
    quotedElement: (site: number, isWrite: boolean, object: Operand, key?: Operand, addend = 0): void =>
      guarded(part, quoted, site, isWrite, object, key, addend),
    /** An object pattern has read `value` from `source`. See transform/values/patternReads.ts. */
    patternElement: (site: number, source?: Operand, key?: Operand, value?: Operand): void =>
      guarded(part, destructured, site, source, key, value),
    /** A method is about to be called with this last argument. */
    beforeMethod(site: number, last: unknown): unknown {
      if (!log.isOn) return last;
      call.site = site;
      call.last = last;
      return last;
    },
  };
}
