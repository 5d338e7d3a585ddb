// Records uncaught exceptions, unhandled rejections and signals as marks, and the thread's exit if they cause it.

import { atob } from 'node:buffer';
import type { LaunchContract } from '../../../model/contract/launch.ts';
import { siteKinds } from '../../../model/facts/sites.ts';
import { codeOf, type MarkKind, markKinds } from '../../../model/vocabulary.ts';
import type { ErrorPlace } from '../../loading/errorPlaces.ts';
import { util } from '../../base/nodeUtil.ts';
import { guarded, patchMethod, type RegisterPatch } from '../../base/patchMethod.ts';
import { endRecording, prepareForFatalException } from '../process/exit.ts';
import { installProcessEmit, type ProcessEvents } from '../../sources/processEmit.ts';
import { noteSignalListeners } from '../process/signalListeners.ts';
import type { Recorder } from '../../recording/recorder.ts';

export interface FailureHandlers extends Pick<ProcessEvents, 'needsIdleEvent' | 'onIdle' | 'onUnhandledRejection' | 'onRejectionHandled'> {
  /** Called before the last record of a thread that has run out of work. */
  beforeEnd(): void;
  /** Called before the mark of an error, with the event whose listeners will get it, and the promise of a rejection. */
  beforeMark(event: 'uncaughtException' | 'unhandledRejection', promise?: unknown): void;
  /** Called for an uncaught exception or a fatal rejection, before the program's listeners. */
  onFailure(error: unknown): void;
  /** Returns where an error was created, and then the callers; empty if unknown. */
  placesOf(error: unknown, recordsMessages: boolean, count: number): readonly ErrorPlace[];
}

const maxFrames = 5;
/** Maximum length of a description, in UTF-16 units. */
const maxTextLength = 500;
const { isNativeError, isProxy } = util.types;
const errorPrototype: object = Error.prototype;
// Captured at startup, because the program may replace the getters.
const domProperties = captureDomProperties();

/**
 * Patches `process._fatalException`, which Node.js calls from C++ for every uncaught exception and every fatal unhandled
 * rejection. Event listeners are no alternative: the program could count them, and some change which errors are fatal.
 */
export function installFailureMarks(
  recorder: Recorder,
  registerPatch: RegisterPatch,
  handlers: FailureHandlers,
  { recordsOutput: recordsMessages, folder }: LaunchContract,
): void {
  const describe = recordsMessages ? describeError : nameError;
  const sites = new ErrorSites(recorder);
  const recordFailure = (kind: MarkKind, error: unknown): void => {
    let stack: readonly number[] = [];
    guarded(() => {
      stack = handlers.placesOf(error, recordsMessages, maxFrames).map((place) => sites.siteOf(place));
    });
    const text = describe(error);
    recorder.mark(codeOf(markKinds, kind), text, stack[0] ?? 0);
    recorder.triggers.onError(text);
    recorder.lookCloser('error');
    if (stack.length > 1) for (let depth = 0; depth < stack.length; depth++) recorder.observe('errorFrame', stack[depth]!, { depth });
  };
  patchMethod(process, '_fatalException', registerPatch, (_self, args, proceed) => {
    guarded(() => handlers.beforeMark('uncaughtException'));
    guarded(() => recordFailure(args[1] === true ? 'unhandledRejection' : 'uncaughtException', args[0]));
    guarded(() => handlers.onFailure(args[0]));
    prepareForFatalException(recorder);
    const isHandled = proceed();
    // The `exit` listeners have been called, and no more user code will run.
    if (isHandled === false) endRecording(recorder, process.exitCode);
    return isHandled;
  });
  const events: ProcessEvents = {
    ...handlers,
    onExited: (code) => {
      guarded(handlers.beforeEnd);
      endRecording(recorder, process.exitCode ?? code);
    },
    onUnhandledRejection: (reason, promise) => {
      guarded(() => handlers.beforeMark('unhandledRejection', promise));
      guarded(() => recordFailure('unhandledRejection', reason));
      guarded(() => handlers.onUnhandledRejection(reason, promise));
    },
    onRejectionHandled: (promise) => guarded(() => handlers.onRejectionHandled(promise)),
    onExiting: () => guarded(() => recorder.endLastTurn()),
    onListener: noteSignalListeners(recorder, folder),
    onSignal: (name) => guarded(() => recorder.mark(codeOf(markKinds, 'signal'), name)),
  };
  installProcessEmit(events, registerPatch);
}

/** Further errors have no place, so that a program with many different ones does not need more and more memory. */
const maxSites = 10_000;

/** The sites of errors, each defined at its first use. */
export class ErrorSites {
  readonly #recorder: Recorder;
  readonly #sites = new Map<string, number>();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  siteOf({ file, line, column, name }: ErrorPlace): number {
    const key = `${file}:${line}:${column}`;
    const known = this.#sites.get(key);
    if (known !== undefined || this.#sites.size === maxSites) return known ?? 0;
    const site = this.#recorder.sourceFile(file, [{ kind: codeOf(siteKinds, 'error'), name, line, column }]);
    this.#sites.set(key, site);
    return site;
  }
}

// Describes a thrown value without running code of the program: no getter, Proxy or `toString`.

/** `TypeError: x is not a function` */
function describeError(error: unknown): string {
  if (typeof error !== 'object' && typeof error !== 'function') return String(error).slice(0, maxTextLength);
  if (error === null) return 'null';
  const message = isProxy(error) ? undefined : Object.getOwnPropertyDescriptor(error, 'message')?.value;
  const text = typeof message === 'string' ? `${nameError(error)}: ${message}` : (describeDomException(error) ?? `${nameError(error)}: `);
  return text.slice(0, maxTextLength);
}

/** The properties of `DOMException.prototype`. Reading the global variable would replace its lazy getter, which the program can see. */
function captureDomProperties(): PropertyDescriptorMap {
  try {
    atob('!');
    return {};
  } catch (error) {
    return Object.getOwnPropertyDescriptors(Object.getPrototypeOf(error));
  }
}

function describeDomException(error: object): string | undefined {
  try {
    return `${Reflect.apply(domProperties.name!.get!, error, [])}: ${Reflect.apply(domProperties.message!.get!, error, [])}`;
  } catch {
    // The getters throw for all other objects.
    return undefined;
  }
}

/** The class of an error, or the type of another value. */
function nameError(error: unknown): string {
  const chain = prototypeChain(error);
  if (!isNativeError(error) && !chain.includes(errorPrototype)) return typeof error;
  const owner = chain.find((object) => Object.hasOwn(object, 'constructor'));
  const errorClass: unknown = owner === undefined ? undefined : Object.getOwnPropertyDescriptor(owner, 'constructor')?.value;
  const name: unknown =
    typeof errorClass === 'function' && !isProxy(errorClass) ? Object.getOwnPropertyDescriptor(errorClass, 'name')?.value : '';
  return typeof name === 'string' && name !== '' ? name : 'Error';
}

/** The value and its prototypes, up to the first Proxy. */
function prototypeChain(value: unknown): readonly object[] {
  const chain: object[] = [];
  let object = value;
  while ((typeof object === 'object' || typeof object === 'function') && object !== null && !isProxy(object)) {
    chain.push(object);
    object = Object.getPrototypeOf(object);
  }
  return chain;
}
