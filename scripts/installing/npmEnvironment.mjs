// Runs npm inside an npm script.

import { execFileSync } from 'node:child_process';

/** The settings that say where packages come from: registries with their credentials and certificates, proxies and the cache. */
const sourceSetting =
  /^npm_config_(?:[/@_].*|registry|(?:https_|no)?proxy|cache|(?:user|global)config|ca|cafile|cert|key|strict_ssl|(?:prefer_)?offline)$/i;

/** Drops the other variables of the outer `npm run`, which would override the inner npm's configuration. */
function npmEnvironment() {
  const kept = Object.entries(process.env).filter(([name]) => !/^npm_(package|lifecycle|config_)/i.test(name) || sourceSetting.test(name));
  return Object.fromEntries(kept);
}

/** Not with cross-spawn, which may not be installed yet. `args` must not need quotes: on Windows, npm is a batch file. */
export function runNpm(args, options) {
  const all = [...args, '--no-audit', '--no-fund', '--loglevel=error'];
  const shell = process.platform === 'win32';
  // `npm pack` prints the name of its file to stdout.
  const defaults = { env: npmEnvironment(), stdio: ['ignore', process.stderr, 'inherit'], shell };
  return execFileSync(shell ? ['npm', ...all].join(' ') : 'npm', shell ? [] : all, { ...defaults, ...options });
}
