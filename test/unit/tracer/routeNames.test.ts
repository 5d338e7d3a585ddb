// The names of request lanes if no framework knows the route.

import { describe, expect, it } from 'vitest';
import { createNameLimit, normalizePath, urlPathOf } from '../../../src/tracer/features/requests/frameworkRoutes.ts';

describe('route names', () => {
  it.each([
    ['/', '/'],
    ['/api/v2/userGroups/17?token=abc', '/api/v2/userGroups/:id'],
    ['/reset/xKqPZrTbWm/ann@example.com', '/reset/:id/:id'],
    ['/keys/sk_test_abcdefghijkl', '/keys/:id'],
    ['/cart;session=abc', '/cart'],
    ['http://ann:password@example.com/sign-in', '/sign-in'],
    ['/src/App.vue?type=style', '*.vue'],
    ['/_next/static/a.js', '/_next/*'],
    ['/a/b/c/d/e/f/g/h', '/a/b/c/d/e/f/*'],
  ])('%s is normalized to %s', (target, name) => {
    expect(normalizePath(urlPathOf(target))).toBe(name);
  });

  it('keeps the first 100 routes, and gives all others one name', () => {
    const nameOf = createNameLimit();
    const names = Array.from({ length: 101 }, (_, index) => nameOf('GET', `/${index}`));
    expect([names[99], names[100], nameOf('GET', '/0')]).toEqual(['GET /99', 'GET (other)', 'GET /0']);
  });
});
