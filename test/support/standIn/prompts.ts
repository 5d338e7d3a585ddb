// What the stand-in for VS Code says and asks: notifications, quick picks, input boxes, file dialogs and progress.

import { expect, vi } from 'vitest';
import { createEvents, Uri } from './values.ts';

/** Waits until `find` returns a truthy value without an error. */
export function until(find, describe = () => String(find)) {
  return vi.waitFor(async () => (await find()) || expect.fail(`Timed out: ${describe()}`), { timeout: 60_000, interval: 5 });
}

export function createPrompts() {
  /** The prompts that no test has looked at. */
  const unseen = [];

  /** `toResult` turns a choice of the user into the result of the API. */
  function ask(kind: string, text: string, details: object, toResult) {
    return new Promise((resolve) => {
      unseen.push({ kind, text, ...details, answer: (choice?: unknown) => resolve(choice === undefined ? undefined : toResult(choice)) });
    });
  }

  function choose(items, label: string) {
    const found = items.find((item) => (item.label ?? item) === label) ?? items.find((item) => (item.label ?? item).includes(label));
    return found ?? expect.fail(`${label} is not among ${items.map((item) => item.label ?? item)}`);
  }

  const notify =
    (kind: string) =>
    (text: string, ...rest) => {
      const buttons = rest.filter((each) => typeof each === 'string');
      return ask(kind, text, { buttons, ...rest.find((each) => typeof each === 'object') }, (label) => choose(buttons, label));
    };

  function showQuickPick(items, options = {}) {
    const details = { ...options, items, labels: items.map(({ label }) => label) };
    return ask('pick', [options.title, options.placeHolder].filter(Boolean).join(': '), details, (choice) =>
      options.canPickMany ? choice.map((label) => choose(items, label)) : choose(items, choice),
    );
  }

  const api = {
    showInformationMessage: notify('information'),
    showWarningMessage: notify('warning'),
    showErrorMessage: notify('error'),
    showQuickPick,
    showInputBox: (options) =>
      ask('input', options.prompt, options, (text) => (options.validateInput?.(text) ? expect.fail(`${text} is not valid`) : text)),
    showOpenDialog: (options) => ask('open', `Open: ${options.title}`, options, (paths) => [paths].flat().map(Uri.file)),
    showSaveDialog: (options) => ask('save', `Save: ${options.defaultUri.fsPath}`, options, Uri.file),
    createQuickPick() {
      const [events, fire] = createEvents('onDidAccept', 'onDidHide');
      const picker = {
        ...events,
        async show() {
          picker.selectedItems = [await showQuickPick(picker.items, { placeHolder: picker.placeholder, active: picker.activeItems[0] })];
          fire(picker.selectedItems[0] === undefined ? 'onDidHide' : 'onDidAccept');
        },
        dispose() {},
      };
      return picker;
    },
    withProgress({ title }, work) {
      const [events, fire] = createEvents('onCancellationRequested');
      const reports = [];
      unseen.push({ kind: 'progress', text: `Progress: ${title}`, reports, answer: () => fire('onCancellationRequested') });
      return work({ report: (report) => reports.push(report) }, events);
    },
  };

  /** Waits for the next prompt whose text contains `text`. */
  async function prompt(text: string) {
    const found = await until(
      () => unseen.find((each) => each.text.includes(text)),
      () => `"${text}" is not among ${JSON.stringify(unseen.map((each) => each.text))}`,
    );
    unseen.splice(unseen.indexOf(found), 1);
    return found;
  }

  /** Answers the next prompt that contains `text` with labels, a text or paths, and returns it. No choice cancels it. */
  async function answer(text: string, choice?: unknown) {
    const found = await prompt(text);
    found.answer(choice);
    return found;
  }

  return { api, unseen, prompt, answer };
}
