// Synchronous requests to the inspector of this thread.

import type { Session } from 'node:inspector';

/** @throws Error if this Node.js was built without an inspector */
export function openSession(): Session {
  const session = new (process.getBuiltinModule('node:inspector').Session)();
  session.connect();
  return session;
}

/** A session in the same thread answers before `post` returns. @throws the inspector's error */
export function request<Result>(session: Session, method: string, parameters: object = {}): Result {
  let answer: { readonly error: Error | null; readonly result: unknown } | undefined;
  session.post(method, parameters, (error, result) => {
    answer = { error, result };
  });
  if (answer === undefined || answer.error !== null) throw answer?.error ?? new Error(`the inspector did not answer ${method}`);
  return answer.result as Result;
}
