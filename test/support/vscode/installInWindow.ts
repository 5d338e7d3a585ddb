// Installs the packaged extension into a running window, and notes what the user sees then.

import { packExtension } from './packedExtension.ts';
import { waitFor } from './waitFor.ts';
import type { Workbench } from './workbench.ts';

/** A text is null if it did not appear. That fails installation.test.ts, and no other test. */
export interface FirstSight {
  readonly expandedStep: string | null;
  readonly completedSteps: number;
  /** The tab of the file that was open, if it is still the active one. */
  readonly activeTab: string | null;
}

export async function installPackage(workbench: Workbench): Promise<void> {
  await workbench.evaluate(async ({ commands, Uri }, path) => {
    await commands.executeCommand('workbench.extensions.installExtension', Uri.file(path));
  }, packExtension());
  const isKnown = () =>
    workbench.evaluate(({ extensions }) => extensions.getExtension('trace-concurrency.trace-concurrency') !== undefined);
  await waitFor(isKnown, 'the extension');
}

export async function installInWindow(workbench: Workbench, openFile: string): Promise<FirstSight> {
  const { page } = workbench;
  await workbench.open(openFile);
  await installPackage(workbench);
  const textOf = (selector: string): Promise<string | null> =>
    page
      .locator(selector)
      .textContent()
      .catch(() => null);
  return {
    expandedStep: await textOf('.getting-started-step.expanded'),
    completedSteps: await page.locator('.complete[data-done-step-id*="trace-concurrency"]').count(),
    activeTab: await textOf(`.editor-group-container.active .tab.active[data-resource-name="${openFile}"]`),
  };
}
