// Finds the route pattern that Express, Fastify or Next.js has matched for a request, without patching them or calling getters.

import type { IncomingMessage } from 'node:http';
import { subscribe } from '../messages/httpNames.ts';
import { dataProperty } from '../messages/transferList.ts';
import { normalizePath, normalizeSegment } from './routeNames.ts';

interface Fastify {
  /** The request listener of its servers. */
  readonly routing: object;
  findRoute(request: { readonly method: unknown; readonly url: string }): { readonly params: Readonly<Record<string, string>> } | null;
}

const nextPattern = [Symbol.for('NextInternalRequestMeta'), 'match', 'definition', 'pathname'];

export class FrameworkRoutes {
  readonly #fastifyByListener = new WeakMap<object, Fastify>();

  constructor() {
    // Fastify's channel for requests has the pattern, but a subscriber would add frames to the stacks of all handlers.
    subscribe('fastify.initialization', ({ fastify }) => this.#fastifyByListener.set((fastify as Fastify).routing, fastify as Fastify));
  }

  /** Returns undefined if no route is known. Never throws. */
  find(request: IncomingMessage, path: string, server: object): string | undefined {
    const fastify = this.#fastifyByListener.get(dataProperty(dataProperty(server, '_events'), 'request') as object);
    return (
      readText(request, nextPattern) ?? findExpressRoute(request, path) ?? (fastify && findFastifyRoute(fastify, request.method, path))
    );
  }
}

function readText(owner: object, keys: readonly PropertyKey[]): string | undefined {
  const value = keys.reduce<unknown>(dataProperty, owner);
  return typeof value === 'string' ? value : undefined;
}

/** Express doesn't keep the pattern that a router is mounted at, so that part of the path is normalized. */
function findExpressRoute(request: IncomingMessage, path: string): string | undefined {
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
