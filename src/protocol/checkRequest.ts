// Validates incoming requests before the server executes them.

import { isIndex, isRecord } from '../model/checks.ts';
import { type ServiceMethod, type ServiceRequest, serviceMethods } from './channel.ts';

/** Returns the id of a message even if the request is invalid, so that the server can respond with an error. Null if there is no id. */
export function requestId(message: unknown): number | null {
  return isRecord(message) && isIndex(message.id) ? message.id : null;
}

/** @throws Error that names the method and the invalid parameter */
export function checkRequest(message: unknown): ServiceRequest {
  if (!isRecord(message)) throw new Error('the message is not a request');
  const { method, parameters } = message;
  if (typeof method !== 'string' || !Object.hasOwn(serviceMethods, method)) throw new Error(`unknown method ${JSON.stringify(method)}`);
  const checks = serviceMethods[method as ServiceMethod];
  if (!Array.isArray(parameters) || parameters.length !== checks.length) throw new Error(`${method} expects ${checks.length} parameters`);
  const wrong = checks.findIndex((check, at) => !check(parameters[at]));
  if (wrong >= 0) throw new Error(`${method}: parameter ${wrong + 1} is invalid`);
  // The checks of the method have just validated every field.
  return message as unknown as ServiceRequest;
}
