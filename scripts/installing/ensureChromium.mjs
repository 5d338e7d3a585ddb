// Finds Chromium or Chrome for the browser tests. Installs Debian's package if possible.

import { findOrInstall, isExecutable } from './systemPrograms.mjs';

/** Chromium without its own user interface, which takes two thirds of the CPU time of a UI test even if it is not shown. */
const headlessShell = 'chromium-headless-shell';
const names = [headlessShell, 'chrome-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chrome'];
const macPaths = ['/Applications/Google Chrome.app/Contents/MacOS/Google Chrome', '/Applications/Chromium.app/Contents/MacOS/Chromium'];

const windowsPaths = ['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA']
  .flatMap((variable) => process.env[variable] ?? [])
  .flatMap((folder) => [`${folder}/Google/Chrome/Application/chrome`, `${folder}/Microsoft/Edge/Application/msedge`]);

/**
 * Returns the path of Chromium or Chrome: CHROMIUM_PATH, an installed browser, or Debian's package, which root installs on demand.
 * Throws an Error with installation instructions if there is none.
 */
export function ensureChromium() {
  const configured = process.env.CHROMIUM_PATH;
  if (configured !== undefined && configured !== '') {
    if (isExecutable(configured)) return configured;
    throw new Error(`CHROMIUM_PATH is ${configured}, which is not an executable file.`);
  }
  const installed = findOrInstall([...names, ...macPaths, ...windowsPaths], headlessShell);
  if (installed !== null) return installed;
  throw new Error(`The tests need Chromium or Chrome. Run: sudo apt-get install ${headlessShell}   (or set CHROMIUM_PATH to its path)`);
}
