// Provides one thing that test suites need, and installs it if necessary. Prints the environment variables that lead to it, as JSON.

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { ensureBrokers } from './installing/ensureBrokers.mjs';
import { ensureChromium } from './installing/ensureChromium.mjs';
import { ensureOtherNodes } from './installing/ensureNodes.mjs';
import { ensureVscode } from './installing/ensureVscode.mjs';
import { findOrInstall } from './installing/systemPrograms.mjs';

const tools = (name) =>
  void execFileSync(process.execPath, ['scripts/installing/ensureTools.mjs', name], { stdio: ['ignore', 'ignore', 'inherit'] });

/** Prisma downloads no engine if it is given a path. It needs none to generate a client. */
function generatePrismaClient() {
  if (existsSync('test/packages/mappers/node_modules/.prisma/client/index.js')) return;
  execFileSync(process.execPath, ['node_modules/prisma/build/index.js', 'generate', '--no-hints', '--schema', 'programs/schema.prisma'], {
    cwd: 'test/packages/mappers',
    env: { ...process.env, CHECKPOINT_DISABLE: '1', PRISMA_SCHEMA_ENGINE_BINARY: process.execPath },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
}

const providers = {
  nodes: () => Object.fromEntries(Object.entries(ensureOtherNodes()).map(([major, path]) => [`NODE_${major}`, path])),
  loaders: () => tools('loaders'),
  frameworks: () => tools('frameworks'),
  operations: () => ['operations', 'graphql16'].forEach(tools),
  libraries: () => tools('libraries'),
  mappers: () => {
    tools('mappers');
    generatePrismaClient();
  },
  brokers: () => {
    tools('brokers');
    return { SERVER_FOLDERS: ensureBrokers() };
  },
  runners: () => ['runners/current', 'runners/oldest'].forEach(tools),
  vscode: () => void ensureVscode(),
  chromium: () => ({ CHROMIUM_PATH: ensureChromium() }),
  redis: () => void findOrInstall(['redis-server'], 'redis-server'),
  postgres: () => void (existsSync('/usr/lib/postgresql') || findOrInstall(['postgres'], 'postgresql')),
};

try {
  process.stdout.write(JSON.stringify(providers[process.argv[2]]() ?? {}));
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
