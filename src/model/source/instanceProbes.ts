// What the transformer tells the probes of `--instances` about a function or a call.

/** The bits of what is known about a function. */
export const functionTraits = {
  /** Its own statements can change something outside of it. */
  hasEffects: 1,
  isAsync: 2,
  isGenerator: 4,
  isConstructor: 8,
  /** `--instances` names it. */
  isChosen: 16,
  /** It is written as an argument of a call. */
  isCallback: 32,
  /** It contains a function without parameters, which can continue its work later. */
  hasThunks: 64,
  /** It is no method of a class, an object or a prototype. */
  isPlain: 128,
  /** It assigns to something outside of it. */
  assigns: 256,
  /** It assigns something other than a number or a flag to a field or an outer variable, so it can keep a message. */
  stores: 512,
  /** It calls a function such as `JSON.parse`. */
  decodes: 2048,
  /** It is in an included package. */
  isOfPackage: 4096,
  /** Each of its results is an object literal. */
  builds: 8192,
} as const;

/** The bits of what is known about a call, and about one of its arguments. */
export const callTraits = {
  /** Nothing reads its result. */
  isDropped: 1,
  /** Its result is that of the calling function. */
  isReturned: 2,
  /** It is `push` or `unshift`. */
  queues: 4,
  /** It is a method of a field or a local variable, as in `this.log.push(entry)`, so the argument may stay with the caller. */
  keeps: 8,
  /** The argument is an object literal that copies no other object. */
  isLiteral: 32,
  /** The argument is read from `this`. */
  readsThis: 64,
  /** It sets a timer, returns a copy, or is `emit`, which keeps nothing of an event without listeners. */
  keepsNothing: 128,
} as const;

export interface FunctionFacts {
  readonly traits: number;
  /** The variable on which it has a `switch`. After a dot, the name of another variable or field on which it branches. */
  readonly selector?: string;
  /** For a listener, its event. Empty for any other anonymous function. */
  readonly name: string;
  /** The name of a pattern is empty. It is {@link rebuiltParameter} if the probe gets only the fields that the pattern binds. */
  readonly parameters: readonly string[];
}

/** The callee of a call through an import or an outer variable, whose function can have any name. */
export const anyName = '*';

export const rebuiltParameter = '{}';

/** The facts are one text in the instrumented source, so that a call allocates nothing for them. */
export function encodeFunctionFacts({ traits, name, selector = '', parameters }: FunctionFacts): string {
  return [traits, name.replaceAll(',', ''), selector, ...parameters].join();
}

export function decodeFunctionFacts(text: string): FunctionFacts {
  const parts = text.split(',');
  return { traits: Number(parts[0]), name: parts[1]!, selector: parts[2]!, parameters: parts.slice(3) };
}
