// Decides whether a redirect is followed.

import { type Answer, failure, header } from './answer.ts';
import type { Call } from './call.ts';

const statuses = new Set<number | null>([301, 302, 303, 307, 308]);

export const isRedirect = ({ status, error }: Answer): boolean => statuses.has(status) && error === null;

/** Moves the call to its new target. Returns the final answer instead if no request follows. */
export function redirect(call: Call, answer: Answer, maxRedirects: number): Answer | undefined {
  const { headers, status } = answer;
  if (call.redirects >= maxRedirects) return failure('tooManyRedirects', `more than ${call.redirects} redirects`, status);
  // Headers are read as Latin-1, but servers send locations in UTF-8.
  const location = Buffer.from(header(headers, 'location') ?? '', 'latin1').toString();
  if (location === '' || !call.moveTo(location)) return failure('badResponse', `redirect to "${location}"`, status);
  call.redirects++;
  const { method = 'GET' } = call.entry;
  if (method === 'GET' || method === 'HEAD' || status! >= 307) return undefined;
  if (status === 303) return { ...answer, outcome: 'ok' };
  // Browsers continue with GET, whose success would say nothing about this request.
  return failure('badResponse', `status ${status} does not say whether the ${method} was executed`, status);
}
