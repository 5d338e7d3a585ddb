// The steps that `--variables` records about shared memory. The position of a name is its code in files, so only append.

export const memorySteps = [
  'read',
  'write',
  'possible read', // a method that may use only a part of these bytes, or that a package has called
  'possible write',
  'atomic read',
  'atomic write',
  'atomic update', // reads and writes. With 0 bytes, it enters the list of those who wait at the offset
  'earlier atomic read', // `wait` has found another value, at some time since the step before
  'failed', // an atomic operation has thrown
  'unknown order', // another thread has caused a callback by a way that has no records
  'created', // `bytes` is the maximum size of the buffer
  'found', // the same for a buffer that this thread has not created
  'sent', // with the next send. In this step and the next three, `offset` is the position among the buffers of the value
  'received', // with the last receive
  'given', // in the `workerData` of the thread `subject`
  'inherited', // in its own `workerData`
  'view', // the object `subject` of the values starts at `offset`, and has elements of `bytes`
] as const;
export type MemoryStep = (typeof memorySteps)[number];

/** Why a process has accesses or order without steps. */
export const memoryDoubts = ['no variables', 'budget', 'WebAssembly', 'addon', 'context'] as const;
export type MemoryDoubt = (typeof memoryDoubts)[number];

/** For each process. A reader keeps an object and an event for each step. */
export const maxMemorySteps = 200_000;

/** Whether the step uses bytes of the buffer, as opposed to saying something about it. */
export function isAccess({ step, bytes }: { readonly step: MemoryStep; readonly bytes: number }): boolean {
  return bytes > 0 && memorySteps.indexOf(step) < memorySteps.indexOf('failed');
}

/** The methods of typed arrays that read every element. */
export const wholeReads: readonly string[] = ['join', 'reduce', 'reduceRight', 'forEach', 'map', 'filter', 'toSorted', 'toReversed'];

/** The methods of `DataView` and `Buffer` for one number. The groups are the verb, the type and the bits. */
export const numberMethod: RegExp = /^(get|set|read|write)(?:Big)?(U?[Ii]nt|Float|Double)(\d*)(?:[LB]E)?$/;
