// Finds the route pattern that Express, Fastify or Next.js has matched for a request, without patching them or calling getters.

import { maskSecrets } from '../../../model/texts/secrets.ts';
import { subscribe } from '../../base/guard.ts';
import { dataProperty } from '../../base/properties.ts';
import { makeRoom, refuse } from '../../base/refusals.ts';

interface Fastify {
  /** The request listener of its servers. */
  readonly routing: object;
  findRoute(request: { readonly method: unknown; readonly url: string }): { readonly params: Readonly<Record<string, string>> } | null;
}

const nextPattern = [Symbol.for('NextInternalRequestMeta'), 'match', 'definition', 'pathname'];
/** Each name becomes a lane, so paths that never repeat must not create names without end. */
const maxNames = 100;
const maxSegments = 6;

/** A segment that is probably part of a route, such as `users`, `sign-in` or `v2`. */
const word = /^(?:[a-z_.-]{0,24}|[A-Za-z][a-z]{1,11}(?:[A-Z][a-z]{1,11}){0,3}|[a-z]{1,8}\d)$/;
/** Dev servers serve hundreds of modules and assets. */
const toolFolder = /^\/(?:@(?:vite|fs|id)|_next|_nuxt|node_modules)\//;
const assetExtension = /\.(?:[cm]?[jt]sx?|vue|svelte|s?css|map|png|jpe?g|gif|svg|webp|avif|ico|woff2?)$/;

export class FrameworkRoutes {
  /** Created for the first instance, which saves lookups in other programs. */
  #fastifyByListener: WeakMap<object, Fastify> | undefined;

  constructor() {
    // Fastify's channel for requests has the pattern, but a subscriber would add frames to the stacks of all handlers.
    subscribe('requests', 'fastify.initialization', ({ fastify }) => {
      this.#fastifyByListener ??= new WeakMap();
      this.#fastifyByListener.set((fastify as Fastify).routing, fastify as Fastify);
    });
  }

  /** Returns undefined if no route is known. Never throws. */
  find(request: { readonly method?: string | undefined }, path: string, server: object): string | undefined {
    const fastify = this.#fastifyByListener?.get(dataProperty(dataProperty(server, '_events'), 'request') as object);
    return (
      readText(request, nextPattern) ?? findExpressRoute(request, path) ?? (fastify && findFastifyRoute(fastify, request.method, path))
    );
  }
}

function readText(owner: object, keys: readonly PropertyKey[]): string | undefined {
  let value: unknown = owner;
  for (let at = 0; at < keys.length && value !== undefined; at++) value = dataProperty(value, keys[at]!);
  return typeof value === 'string' ? value : undefined;
}

/** Express doesn't keep the pattern that a router is mounted at, so that part of the path is normalized. */
function findExpressRoute(request: object, path: string): string | undefined {
  const pattern = readText(request, ['route', 'path'])?.replace(/\/$/, '');
  if (pattern === undefined) return undefined;
  const segments = path.replace(/\/$/, '').split('/');
  // `baseUrl` is reset when an error leaves a router, so it is used only if the pattern has no fixed number of segments.
  const base = /[*?{(]/.test(pattern)
    ? (readText(request, ['baseUrl']) ?? '')
    : segments.slice(0, Math.max(0, segments.length - pattern.split('/').length + 1)).join('/');
  return normalizePath(base) + pattern || '/';
}

/** Replaces the values of the route's parameters by their names. */
function findFastifyRoute(fastify: Fastify, method: unknown, path: string): string | undefined {
  try {
    const params = fastify.findRoute({ method, url: path })?.params;
    if (params === undefined || '*' in params) return undefined;
    const names = Object.keys(params);
    const nameSegment = (segment: string): string =>
      params[names.at(-1)!] === decodeURIComponent(segment) ? `:${names.pop()}` : normalizeSegment(segment);
    return path.split('/').reverse().map(nameSegment).reverse().join('/');
  } catch {
    // The path is malformed, or this version has no `findRoute`.
    return undefined;
  }
}

// Names for the lanes of requests: few, and without ids, tokens or query strings.

/** The path of a request target. A request to a proxy has a complete URL, which can contain a password. */
export function urlPathOf(target: string): string {
  if (target[0] !== '/') return /^(?:\w+:\/\/[^/?#]*)?([^?#;]*)/.exec(target)![1] || '/';
  for (let at = 1; at < target.length; at++) if (target[at] === '?' || target[at] === '#' || target[at] === ';') return target.slice(0, at);
  return target;
}

/** `/users/:id` for `/users/17`, `*.css` for `/styles/page.css`. */
export function normalizePath(path: string): string {
  const known = normalized.get(path);
  if (known !== undefined) return known;
  const name = normalizeNewPath(path);
  makeRoom(normalized, maxRemembered, null);
  if (path.length <= maxRememberedLength) normalized.set(path, name);
  return name;
}

/** Most paths repeat. */
const normalized = new Map<string, string>();
const maxRemembered = 1000;
const maxRememberedLength = 200;

function normalizeNewPath(path: string): string {
  const folder = toolFolder.exec(path)?.[0];
  if (folder !== undefined) return `${folder}*`;
  const extension = assetExtension.exec(path)?.[0];
  if (extension !== undefined) return `*${extension}`;
  const segments = path.split('/', maxSegments + 2);
  return segments.map((segment, index) => (index > maxSegments ? '*' : normalizeSegment(segment))).join('/');
}

function normalizeSegment(segment: string): string {
  return word.test(segment) && maskSecrets(segment, 'name') === segment ? segment : ':id';
}

/** Returns a function that gives `GET /users` for the first {@link maxNames} routes, and `GET (other)` for further ones. */
export function createNameLimit(): (method: string, route: string) => string {
  // By method and route, because a name that is built again must also be flattened and hashed again.
  const names = new Map<string, Map<string, string>>();
  let count = 0;
  return (method, route) => {
    const known = names.get(method)?.get(route);
    if (known !== undefined || count === maxNames) return known ?? refuse('details') ?? `${method} (other)`;
    const name = `${method} ${route}`;
    names.set(method, (names.get(method) ?? new Map<string, string>()).set(route, name));
    count++;
    return name;
  };
}
