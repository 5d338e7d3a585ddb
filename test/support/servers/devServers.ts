// The matrix of dev servers: how to start each project of test/programs/servers, and what its trace must contain.

export interface DevServer {
  readonly project: string;
  /** `PORT` is replaced by the port, which is also in the environment. */
  readonly command: string;
  /** The lane of `GET /items/17`. */
  readonly route: string;
  /** All async functions that run, except `loadItem`. */
  readonly functions: readonly string[];
  /** The files of routes that fail, with comments as in announcedFailures.ts. */
  readonly failingFiles?: readonly string[];
}

const vite = 'vite --host 127.0.0.1 --port PORT';
const next = {
  project: 'next',
  route: 'GET /items/[name]',
  functions: [
    'GET app/items/[name]/route.js:3',
    'Home app/page.js:3',
    ...['async', 'caught', 'package'].map((name) => `GET app/${name}/route.js:3`),
  ],
  failingFiles: ['sync', 'async', 'caught', 'package'].map((name) => `app/${name}/route.js`),
};

/** Their packages are installed with this project. */
export const smallServers: readonly DevServer[] = [
  {
    project: 'express',
    command: 'node --watch-path=src server.js',
    route: 'GET /items/:name',
    functions: ["items.get('/:name', async …) server.js:5"],
  },
  {
    project: 'fastify',
    command: 'node --watch-path=src server.js',
    route: 'GET /items/:name',
    functions: ["app.get('/items/:name', async …) server.js:5"],
  },
  { project: 'vite', command: vite, route: 'GET /items/:id', functions: ['render src/render.ts:3'] },
];

/** Their packages are in test/packages/servers. */
export const largeServers: readonly DevServer[] = [
  { project: 'nest', command: 'nest start --watch', route: 'GET /items/:name', functions: ['ItemsController.find src/main.ts:8'] },
  {
    project: 'sveltekit',
    command: vite,
    route: 'GET /items/:id',
    functions: ['GET src/routes/items/[name]/+server.js:3', 'load src/routes/+page.server.js:3'],
  },
  { ...next, command: 'next dev --turbopack --hostname 127.0.0.1' },
  { ...next, command: 'next dev --webpack --hostname 127.0.0.1' },
  {
    project: 'nuxt',
    command: 'nuxt dev --host 127.0.0.1',
    route: 'GET /items/:id',
    functions: ['defineEventHandler(async …) server/routes/items/[name].ts:3', 'loadHome app/app.vue:8', 'setup app/app.vue:6'],
  },
];
