// The interface and the helpers of tests that run inside the extension host.

import type * as Vscode from 'vscode';

/** Passed to each test. Tests don't import `vscode`, so that vitest can read their names outside the extension host. */
export interface HostTestContext {
  readonly vscode: typeof Vscode;
  /** Path of the workspace folder. */
  readonly workspace: string;
}

export interface HostTest {
  readonly name: string;
  /** Set if only `npm run soak -- thorough` runs it. */
  readonly isVariant?: true;
  run(context: HostTestContext): Promise<void>;
}

/** Calls `poll` until it returns a value other than null, undefined or false. @throws Error after `forMs` */
export async function waitFor<Value>(
  poll: () => Value | Promise<Value>,
  what: string,
  forMs = 90_000,
): Promise<Exclude<Value, null | undefined | false>> {
  const deadline = Date.now() + forMs;
  for (;;) {
    const value = await poll();
    if (value !== null && value !== undefined && value !== false) return value as Exclude<Value, null | undefined | false>;
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`);
    await new Promise((resume) => setTimeout(resume, 50));
  }
}

/** Runs `work` with the given workspace settings. */
export async function withSettings(
  { vscode, workspace }: HostTestContext,
  values: Readonly<Record<string, unknown>>,
  work: () => Promise<void>,
): Promise<void> {
  const settings = vscode.workspace.getConfiguration('traceConcurrency', vscode.Uri.file(workspace));
  const set = async (undo: boolean): Promise<void> => {
    for (const [name, value] of Object.entries(values))
      await settings.update(name, undo ? undefined : value, vscode.ConfigurationTarget.Workspace);
  };
  await set(false);
  await work().finally(() => set(true));
}
