// Names for the lanes of requests: few, and without ids, tokens or query strings.

import { maskUrls } from '../../model/texts/secrets.ts';

const maxNames = 100;
const maxSegments = 6;

/** A segment that is probably part of a route, such as `users`, `sign-in` or `v2`. */
const word = /^(?:[a-z_.-]{0,24}|[A-Za-z][a-z]{1,11}(?:[A-Z][a-z]{1,11}){0,3}|[a-z]{1,8}\d)$/;
/** Dev servers serve hundreds of modules and assets. */
const toolFolder = /^\/(?:@(?:vite|fs|id)|_next|_nuxt|node_modules)\//;
const assetExtension = /\.(?:[cm]?[jt]sx?|vue|svelte|s?css|map|png|jpe?g|gif|svg|webp|avif|ico|woff2?)$/;

/** The path of a request target. A request to a proxy has a complete URL, which can contain a password. */
export function pathOf(target: string): string {
  return /^(?:\w+:\/\/[^/?#]*)?([^?#;]*)/.exec(target)![1] || '/';
}

/** `/users/:id` for `/users/17`, `*.css` for `/styles/page.css`. */
export function normalizePath(path: string): string {
  const folder = toolFolder.exec(path)?.[0];
  if (folder !== undefined) return `${folder}*`;
  const extension = assetExtension.exec(path)?.[0];
  if (extension !== undefined) return `*${extension}`;
  const segments = path.split('/', maxSegments + 2);
  return segments.map((segment, index) => (index > maxSegments ? '*' : normalizeSegment(segment))).join('/');
}

export function normalizeSegment(segment: string): string {
  return word.test(segment) && maskUrls(segment) === segment ? segment : ':id';
}

/** Returns a function that gives `GET /users` for the first {@link maxNames} routes, and `GET (other)` for further ones. */
export function createNameLimit(): (method: string, route: string) => string {
  const names = new Set<string>();
  return (method, route) => {
    const name = `${method} ${route}`;
    if (names.size < maxNames) names.add(name);
    return names.has(name) ? name : `${method} (other)`;
  };
}
