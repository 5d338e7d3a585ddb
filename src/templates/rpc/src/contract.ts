// What two programs agree on: the methods of a service, the data that they exchange, and how a call can fail.

import type { z } from 'zod';

/**
 * A service as an object: method names and their schemas. The schemas describe JSON, without transformations. `close` is
 * reserved: the client has a method of this name.
 */
export type Contract = Readonly<Record<string, CallMethod | StreamMethod>> & { readonly close?: never };

/** A method that answers once. */
export interface CallMethod {
  readonly input: z.ZodType;
  readonly output: z.ZodType;
  /** Running it twice is harmless, for example because it only reads. */
  readonly idempotent?: boolean;
}

/** A method that answers with any number of items. */
export interface StreamMethod {
  readonly input: z.ZodType;
  readonly items: z.ZodType;
}

/**
 * A local function returns or throws. A remote call can also end without an answer, and the caller can't know whether the
 * method ran. That is why each error code says whether the method ran, and whether the client repeats the call by itself.
 */
export const errorCodes = {
  invalidArgument: { ran: 'no', retried: false }, // The input does not match the contract.
  unimplemented: { ran: 'no', retried: false }, // The server has no such method.
  resourceExhausted: { ran: 'no', retried: true }, // The server has too many calls to do.
  unavailable: { ran: 'no', retried: true }, // There is no connection, or the server is stopping.
  notFound: { ran: 'yes', retried: false }, // The method says that something does not exist.
  failedPrecondition: { ran: 'yes', retried: false }, // The method says that it can't do this now.
  internal: { ran: 'maybe', retried: false }, // The method failed. The reason is in the log of the server.
  cancelled: { ran: 'maybe', retried: false }, // The caller has cancelled the call.
  deadlineExceeded: { ran: 'maybe', retried: false }, // There was no answer in time.
  connectionLost: { ran: 'maybe', retried: false }, // The server is gone, and another one can't know what it did.
} as const satisfies Record<string, { readonly ran: 'no' | 'maybe' | 'yes'; readonly retried: boolean }>;

export type ErrorCode = keyof typeof errorCodes;

/** The only error that a call throws. A method throws it to send a code and a message to its caller. */
export class RpcError extends Error {
  override readonly name = 'RpcError';
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

export interface CallOptions {
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal;
}

/** The service as its callers see it. */
export type Client<C extends Contract> = {
  readonly [Name in keyof C]: C[Name] extends StreamMethod
    ? (input: z.input<C[Name]['input']>, options?: CallOptions) => AsyncIterable<z.infer<C[Name]['items']>>
    : C[Name] extends CallMethod
      ? (input: z.input<C[Name]['input']>, options?: CallOptions) => Promise<z.infer<C[Name]['output']>>
      : never;
};

/** The service as the server implements it. To call further services in time, pass `call` on as the options of these calls. */
export type Handlers<C extends Contract> = {
  readonly [Name in keyof C]: C[Name] extends StreamMethod
    ? (input: z.infer<C[Name]['input']>, call: Required<CallOptions>) => AsyncIterable<z.infer<C[Name]['items']>>
    : C[Name] extends CallMethod
      ? (input: z.infer<C[Name]['input']>, call: Required<CallOptions>) => Promise<z.infer<C[Name]['output']>>
      : never;
};
