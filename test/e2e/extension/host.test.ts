// The tests that also run in VS Code, which shows that the stand-in behaves like it.

import { it } from 'vitest';
import { hostSettings, hostTests } from '../../support/hostTests/hostTests.ts';
import { openWindow } from '../../support/standIn/openWindow.ts';

it.each(Object.keys(hostTests))('%s', async (name) => {
  const { vscode, folder, extensions, context, settings } = openWindow({ isLive: true });
  for (const [key, value] of Object.entries(hostSettings)) settings.user[`traceConcurrency.${key}`] = value;
  extensions.set('trace-concurrency.trace-concurrency', { ...context.extension, activate() {} });
  await hostTests[name]({ vscode, workspace: folder });
});
