// What the user's code has done with an error. The position of a name is its code in files, so only append.

export const errorSteps = [
  'thrown', // by a `throw` whose operand is not a `new` expression. For the others, the stack has the line
  'left', // an async function
  'left handler', // a function that a framework calls for a request
  'caught', // by a `catch` clause, or by the handler of a rejection
  'passed on', // to a callback that the framework has given to a handler, such as `next`
  'returned', // a handler has returned a promise that was rejected with it
  'responded', // the code that handles it has set the status of a response
  'called', // a frame of its stack, below the one that has created it
] as const;

export type ErrorStep = (typeof errorSteps)[number];

/** The start of the note in a trace whose errors have exceeded their budget. */
export const droppedErrorsNote = 'Some errors were not recorded';
