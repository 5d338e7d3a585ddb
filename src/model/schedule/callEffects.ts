// Decides whether a call of HTTP may have changed something. A server can store data and then respond with any status, or not at all.

import { safeMethods } from './trials.ts';

/** Node.js and undici give these errors only before they have a connection. */
const connectErrors = /^(?:ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$/;

/** `errorCode` is empty if the call has had no error. */
export function isEffectOfCall(method: string, errorCode: string): boolean {
  return !safeMethods.includes(method) && !connectErrors.test(errorCode);
}
