// How a record connects a task to a request or test. The position of a name is its code in files.

export const claimKinds = [
  'start', // at level `full`, the task was running when the activity started, and works for it from then on
  'scope', // at level `full`, the task is the async resource in which a runner calls a test
  'callback', // at level `watch`, the task is a call in the callback in which the request arrived
  'context', // at level `watch`, the task is a call in the async context of the activity
  'shared context', // the same, but the context has passed through a callback that may serve others too, such as that of a socket
] as const;

export type ClaimKind = (typeof claimKinds)[number];
