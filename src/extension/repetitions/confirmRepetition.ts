// Says what a search repeats, and asks. Neither the answer nor the allowed hosts are stored.

import * as vscode from 'vscode';
import { resetOptions } from '../explore/realServers.ts';
import type { Program } from '../program.ts';

export interface Repetition {
  readonly question: string;
  /** The label of the button that agrees. */
  readonly start: string;
  /** What is repeated, and how often. */
  readonly effect: string;
  /** What the user's reset command does for this search. */
  readonly reset: string;
}

/** Resolves to the hosts that the program may reach, or to null if the user declines. */
export async function confirmRepetition(
  program: Program,
  repetition: Repetition,
  proposedHosts: readonly string[],
): Promise<readonly string[] | null> {
  const { question, start } = repetition;
  const allow = vscode.l10n.t('Allow Hosts or Programs…');
  // Enter chooses the first button.
  const buttons = [vscode.l10n.t('Don’t Run'), start, allow];
  for (let hosts = proposedHosts; ; hosts = (await enterHosts(hosts)) ?? hosts) {
    const choice = await vscode.window.showWarningMessage(
      question,
      { modal: true, detail: consequencesOf(program, repetition, hosts) },
      ...buttons,
    );
    if (choice !== allow) return choice === start ? hosts : null;
  }
}

function consequencesOf(program: Program, { effect, reset }: Repetition, hosts: readonly string[]): string {
  const hasReset = resetOptions(program).length > 0;
  return [
    effect,
    hasReset ? reset : vscode.l10n.t('Nothing undoes the writes to your database.'),
    hosts.length === 0
      ? vscode.l10n.t('The program can reach only this machine, and can start only Node.js.')
      : vscode.l10n.t('Apart from this machine and Node.js, the program can use these hosts and programs: {0}.', hosts.join(', ')),
    vscode.l10n.t('A local proxy or tunnel is not blocked, so the program can still reach production through one.'),
  ].join('\n\n');
}

/** Resolves to undefined if the user cancels. */
async function enterHosts(hosts: readonly string[]): Promise<readonly string[] | undefined> {
  const entered = await vscode.window.showInputBox({
    prompt: vscode.l10n.t(
      'Enter the hosts that the program may reach and the programs that it may start, separated by commas. Calls to them are repeated too.',
    ),
    value: hosts.join(', '),
    ignoreFocusOut: true,
    validateInput(text) {
      const invalid = splitHosts(text).find((host) => !isHost(host));
      return invalid && vscode.l10n.t('Expected a name or an address without a port, but found {0}.', JSON.stringify(invalid));
    },
  });
  return entered === undefined ? undefined : splitHosts(entered);
}

function splitHosts(text: string): readonly string[] {
  return text.split(/[\s,]+/).filter((host) => host !== '');
}

function isHost(text: string): boolean {
  const isIpv6 = /^[\da-f:.]+$/i.test(text) && URL.canParse(`http://[${text}]`);
  return isIpv6 || /^[\w@][\w.+/-]*$/.test(text);
}
