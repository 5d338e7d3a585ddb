// Handoffs: work that a library passes from the call that sends it to a handler, in any process.
// The position of a name is its code in files, so only append.

/** Each is also the kind of span of its handlers. */
export const handoffKinds = ['job', 'message', 'rpc', 'event', 'poolTask'] as const;
export type HandoffKind = (typeof handoffKinds)[number];
