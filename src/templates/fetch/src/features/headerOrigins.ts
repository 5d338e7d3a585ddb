// Decides which origins get the headers of a run. Any header can be a credential, except the few that describe the client or the content.

import type { Settings } from '../settings.ts';
import type { Input, Ranges } from '../urls.ts';

const publicName = /^(user-agent|accept|accept-(charset|encoding|language)|content-type|cache-control)$/;

export const privateNames = ({ headers }: Settings): string[] => Object.keys(headers).filter((name) => !publicName.test(name));

/** Without `headerOrigins`, the input has only one origin: see {@link requireOneOrigin}. */
export function getsPrivateHeaders(origin: string, { headerOrigins }: Settings): boolean {
  if (headerOrigins.length === 0 || headerOrigins.includes('*')) return true;
  return headerOrigins.includes(origin) || headerOrigins.includes(origin.replace('https:', 'http:'));
}

/** Adds the origin of a valid URL. Two show that there are several, so further ones are not kept. */
export function addOrigin(origins: string[], url: string): void {
  if (origins.length > 1 || (origins.length === 1 && url.startsWith(`${origins[0]}/`))) return;
  const origin = URL.parse(url)?.origin;
  if (origin?.startsWith('http') && origin !== origins[0]) origins.push(origin);
}

/** Throws before a range with a second origin, unless the settings say which origins the private headers are for. */
export function requireOneOrigin(input: Input, settings: Settings): Ranges {
  const [name] = privateNames(settings);
  if (name === undefined || settings.headerOrigins.length > 0) return input.ranges;
  const origins = [...(input.origins ?? [])];

  async function* checkRanges(): Ranges {
    for await (const range of input.ranges) {
      for (const { url } of range) addOrigin(origins, url);
      if (origins.length > 1) {
        const what = `The header ${name} can be a credential, and the input has several origins, such as ${origins.join(' and ')}.`;
        throw new Error(`${what} Name each origin that it is for with --header-origin.`);
      }
      yield range;
    }
  }
  return checkRanges();
}
