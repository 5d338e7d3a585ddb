// The message of a command that stops for lack of consent.

import { quoteForShell } from '../host/system/quoteForShell.ts';
import type { RealAction } from '../model/schedule/consent.ts';
import { mask, maskName } from '../model/texts/secrets.ts';
import { describeActions } from '../report/realActions.ts';
import { printable } from './terminal/printable.ts';

const maxOptions = 12;

/** @param subcommand - null if none was given */
export function refusalMessage(actions: readonly RealAction[], subcommand: string | null): string {
  const options = actions.slice(0, maxOptions).map(({ name }) => `--allow ${quoteForShell(maskName(name))}`);
  const listed = actions.length > maxOptions ? `${options.join(' ')} …, or allow a whole folder` : options.join(' ');
  const completed = listed.includes(mask) ? `${listed}, with the secret in place of ${mask}` : listed;
  return printable(
    ['Stopped, so that no real action is repeated.', ...describeActions(actions), adviceFor(subcommand, completed)].join(' '),
  );
}

function adviceFor(subcommand: string | null, options: string): string {
  if (subcommand === 'tool') return `Only the user can allow this. Ask the user to start the tools with: ${options}`;
  const once = subcommand === 'run' ? 'To run the program only once, name the class with --instances NAME. ' : '';
  return `${once}To allow this in every run, add ${options}`;
}
