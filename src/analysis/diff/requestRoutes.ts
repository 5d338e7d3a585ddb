// Finds the route of the requests that have ended before a router has matched them, and so are named after their path.

export interface NamedRequest {
  /** Such as `GET /users/:name` or `GET /users/ann`. */
  readonly name: string;
  readonly hasSucceeded: boolean;
}

/** A parameter that stands for one whole segment, as Express, Fastify and Next.js spell it. */
const parameter = /^(?::\w+|\[\w+\])$/;

/** The route of each name that has no success in either run, if exactly one route fits it. */
export function routesByPath(requests: readonly NamedRequest[]): ReadonlyMap<string, string> {
  const routes = new Set(requests.filter(({ hasSucceeded }) => hasSucceeded).map(({ name }) => name));
  const paths = new Set(requests.map(({ name }) => name).filter((name) => !routes.has(name)));
  const found = new Map<string, string>();
  for (const path of paths) {
    const fitting = [...routes].filter((route) => fits(path, route));
    if (fitting.length === 1) found.set(path, fitting[0]);
  }
  return found;
}

/** The method is a part of the first segment. */
function fits(path: string, route: string): boolean {
  const segments = path.replace(/\/$/, '').split('/');
  const patterns = route.split('/');
  return segments.length === patterns.length && patterns.every((pattern, at) => pattern === segments[at] || parameter.test(pattern));
}
