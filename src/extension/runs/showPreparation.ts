// Shows a notification while a run with `--deep` prepares packages that are not in the cache.

import * as vscode from 'vscode';
import { watchPreparation } from '../../host/runFolder/watchPreparation.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import type { ActiveRun } from './activeRun.ts';

interface Notification {
  update(message: string): void;
  close(): void;
}

/** The code of a package runs between its files, which must not make the notification flicker. */
const maxIdleSeconds = 2;

export function showPreparation({ file, ended }: ActiveRun): void {
  let notification: Notification | undefined;
  let idleSeconds = 0;
  const close = (): void => {
    notification?.close();
    notification = undefined;
  };
  const stop = watchPreparation(runFolderOf(file), (progress) => {
    idleSeconds = progress === null ? idleSeconds + 1 : 0;
    if (idleSeconds === maxIdleSeconds) close();
    if (progress === null) return;
    notification ??= openNotification();
    // A notification turns Markdown links into commands, and the program can write this name.
    const name = progress.packageName.replaceAll(/[^\w@/.-]/g, '');
    notification.update(vscode.l10n.t('file {0}, in {1}', progress.files, name));
  });
  void ended.then(stop).then(close);
}

function openNotification(): Notification {
  const options = {
    location: vscode.ProgressLocation.Notification,
    title: vscode.l10n.t('Preparing packages for recording (first run only)'),
  };
  const notification: Notification = { update: () => {}, close: () => {} };
  void vscode.window.withProgress(options, (progress) => {
    notification.update = (message) => progress.report({ message });
    return new Promise<void>((resolve) => {
      notification.close = resolve;
    });
  });
  return notification;
}
