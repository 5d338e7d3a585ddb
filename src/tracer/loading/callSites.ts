// Patches `Error.prepareStackTrace` so that stacks show positions of the original source and no frames of the tracer.
//
// Call sites are corrected before they are formatted. So the correction also reaches Node's source map support and a
// `prepareStackTrace` of the program. When the program reads the property, it gets the value that it assigned. When Node
// reads it, for each stack, it gets a wrapper around that value.

import { runtimeGlobal } from '../../model/contract/launch.ts';
import { guarded } from '../base/guard.ts';
import { util } from '../base/nodeUtil.ts';
import { printAs } from '../base/patch.ts';
import { programLimit } from '../base/stackTraceLimit.ts';
import { currentEvent, Topic } from '../base/topic.ts';
import { originalText } from './functionText.ts';
import type { HookFrames } from './hookFrames.ts';
import type { LoadedSources } from './loadedSources.ts';
import { StackCorrector } from './stackCorrector.ts';

type StackFormatter = (error: unknown, frames: readonly unknown[]) => unknown;
type Native = (...args: never[]) => unknown;

const nodeErrorsScript = 'node:internal/errors';
const quotation = 'The expression evaluated to a falsy value:';
const { getCallSites } = util;
const originalError = Error;
const { captureStackTrace } = Error;

/** Most calls that the tracer observes are this close to the user's code, or have no deeper stack. */
export const topFrames = 16;

export interface CallSites {
  readonly corrector: StackCorrector;
  /** Runs `read` while V8 formats stacks with `format`. Returns undefined without a call if the program has replaced `Error` or the patch. */
  readWith(format: StackFormatter, read: () => unknown): unknown;
  /** The call sites of the current stack, including awaiting functions. Empty if the program has replaced `Error` or the patch. */
  current(): readonly object[];
  /** Like {@link current}, but may end after {@link topFrames} call sites. Each call site takes V8 about a microsecond. */
  top(): readonly object[];
  /** Also corrects the stacks for a formatter that the program assigns to the `Error` of a `vm` context. */
  correctContext(contextError: ErrorConstructor): void;
}

export function installCallSites(files: LoadedSources, hookFrames: HookFrames): CallSites | undefined {
  const property = Object.getOwnPropertyDescriptor(Error, 'prepareStackTrace');
  const nodeInternal: unknown = property?.value;
  const sample = captureCallSite();
  if (sample === undefined || typeof nodeInternal !== 'function') return undefined;
  const corrector = new StackCorrector(sample, files, hookFrames);
  let capture: StackFormatter | undefined;
  /** With `boundary`, only the frames below the innermost call of that function. */
  const captureStack = (boundary?: Native, maxFrames: number = maxStackFrames): readonly object[] => {
    const limit = Error.stackTraceLimit;
    if (!Reflect.set(Error, 'stackTraceLimit', maxFrames)) return [];
    try {
      capture = returnFrames;
      const holder: { readonly stack?: unknown } = {};
      captureStackTrace(holder, boundary);
      const frames = holder.stack;
      return Array.isArray(frames) ? (frames as readonly object[]) : [];
    } finally {
      capture = undefined;
      Error.stackTraceLimit = limit;
    }
  };
  const wrapFormatter = (format: unknown, owner?: ErrorConstructor): StackFormatter => {
    const inner = typeof format === 'function' ? (format as Native) : (nodeInternal as Native);
    return (error, frames) => {
      let shownFrames = frames;
      // Near a stack overflow any call may throw. That must not replace the error that Node reports.
      guarded('functions', () => {
        restoreQuotation(error, files);
        if (Array.isArray(frames)) shownFrames = corrector.correct(frames, programLimit((owner ?? Error).stackTraceLimit), captureStack);
      });
      return Reflect.apply(inner, owner ?? Error, [error, shownFrames]);
    };
  };
  // Until the program assigns a formatter, Node and the program can read the same value, and `isReadByNode` is not needed.
  const format = wrapFormatter(nodeInternal);
  const defaultFormatter = new Proxy(nodeInternal, {
    apply: (_target, _self, args: [unknown, readonly unknown[]]) => format(args[0], args[1]),
  });
  printAs(defaultFormatter, nodeInternal);
  let assigned: unknown = defaultFormatter;
  let wrappedFormatter: unknown = defaultFormatter;
  Object.defineProperty(Error, 'prepareStackTrace', {
    get: () => capture ?? (assigned === wrappedFormatter || !isReadByNode() ? assigned : wrappedFormatter),
    set(this: object, value: unknown) {
      // A subclass inherits this setter, but gets its own property.
      if (Object.prototype.isPrototypeOf.call(originalError, this)) {
        Reflect.defineProperty(this, 'prepareStackTrace', { value, configurable: true, writable: true, enumerable: true });
        return;
      }
      assigned = value;
      wrappedFormatter = value === defaultFormatter ? defaultFormatter : wrapFormatter(value);
    },
    enumerable: property?.enumerable ?? false,
    configurable: true,
  });
  const installed = readFormatterGetter();
  const isIntact = (): boolean => globalThis.Error === originalError && readFormatterGetter() === installed;
  const readWith = (format: StackFormatter, read: () => unknown): unknown => {
    if (!isIntact()) return undefined;
    try {
      capture = format;
      return read();
    } finally {
      capture = undefined;
    }
  };
  const readStack = (maxFrames: number): readonly object[] => {
    const known = currentEvent.stack;
    if (known && (maxFrames === topFrames || known.length !== topFrames)) return known;
    const isInEvent = known !== undefined;
    // About half of the frames are those of the tracer's listener, and V8 would create two objects for each.
    const stack = isIntact() ? captureStack(isInEvent ? Topic.prototype.publish : readStack, maxFrames) : [];
    if (isInEvent) currentEvent.stack = stack;
    return stack;
  };
  return {
    corrector,
    readWith,
    current: () => readStack(maxStackFrames),
    top: () => readStack(topFrames),
    correctContext: (owner) => wrapContextFormatter(owner, (assigned) => wrapFormatter(assigned, owner)),
  };
}

/** If a context has no formatter, Node uses that of the main context. */
function wrapContextFormatter(owner: ErrorConstructor, wrap: (format: unknown) => StackFormatter): void {
  let assigned: unknown = owner.prepareStackTrace;
  Object.defineProperty(owner, 'prepareStackTrace', {
    get: () => (typeof assigned === 'function' && isReadByNode() ? wrap(assigned) : assigned),
    set: (value: unknown) => {
      assigned = value;
    },
    configurable: true,
  });
}

function readFormatterGetter(): unknown {
  return Object.getOwnPropertyDescriptor(originalError, 'prepareStackTrace')?.get;
}

const maxStackFrames = 1000;
const returnFrames: StackFormatter = (_error, frames) => frames;

/**
 * `assert(x)` quotes the failed expression in its message, with the probes in it. The message can be corrected here,
 * because Node formats the stack while it creates the error.
 */
function restoreQuotation(error: unknown, files: LoadedSources): void {
  if (typeof error !== 'object' || error === null) return;
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  if (typeof message !== 'string' || !message.startsWith(quotation) || !message.includes(runtimeGlobal)) return;
  const quoted = message.slice(quotation.length).trim();
  Reflect.set(
    error,
    'message',
    message.replace(quoted, () => originalText(quoted, files)),
  );
}

function isReadByNode(): boolean {
  return getCallSites(3)[2]?.scriptName === nodeErrorsScript;
}

function captureCallSite(): object | undefined {
  const format = Error.prepareStackTrace;
  try {
    Error.prepareStackTrace = returnFrames;
    const frames: unknown = new Error().stack;
    return Array.isArray(frames) ? frames[0] : undefined;
  } finally {
    Error.prepareStackTrace = format;
  }
}
