// The tests that also run in VS Code, which shows that the stand-in behaves like it.

import { it } from 'vitest';
import { hostSettings, hostTests } from '../support/hostTests/hostTests.ts';
import { openWindow } from '../support/standIn/openWindow.ts';

/** These wait for further real programs. */
const isVariant = (name: string): boolean => /^(Stop Program|pauses and resumes|language model tools)/.test(name);
const tests = Object.keys(hostTests).map((name) => [name, isVariant(name) ? ' @variant' : '']);

it.each(tests)('%s%s', async (name) => {
  const { vscode, folder, extensions, context, settings } = openWindow({ isLive: true });
  for (const [key, value] of Object.entries(hostSettings)) settings.user[`traceConcurrency.${key}`] = value;
  extensions.set('trace-concurrency.trace-concurrency', { ...context.extension, activate() {} });
  await hostTests[name]({ vscode, workspace: folder });
});
