// Maps errors to the exit code and the message of the command line.

import { type HostCode, HostError } from '../host/errors.ts';
import { UsageError } from '../host/options/usageError.ts';
import { TraceFormatError } from '../model/errors.ts';
import { ConsentError } from '../model/schedule/consent.ts';
import { NotSimulatedError } from '../model/schedule/machine.ts';
import { forAudience } from '../model/texts/audience.ts';
import { refusalMessage } from './refusalMessage.ts';

export const exitCodes = {
  foundError: 1,
  diverged: 1,
  commandFailed: 1,
  notFound: 1,
  wrongUsage: 2,
  nothingChecked: 2,
  invalidTrace: 3,
  incomplete: 4,
  cannotStart: 125,
  canceled: 130,
} as const;

const hostExitCodes: Readonly<Record<HostCode, number>> = {
  INPUT_MISSING: exitCodes.wrongUsage,
  OUTPUT_UNWRITABLE: exitCodes.wrongUsage,
  COMMAND_NOT_FOUND: exitCodes.wrongUsage,
  COPY_UNUSABLE: exitCodes.wrongUsage,
  RESET_FAILED: exitCodes.wrongUsage,
  INSTALL_FAILED: exitCodes.wrongUsage,
  NODE_NOT_USABLE: exitCodes.cannotStart,
  NODE_MISSING: exitCodes.cannotStart,
  ATTACH_FAILED: exitCodes.cannotStart,
  TRACER_MISSING: exitCodes.cannotStart,
};

const adviceByCode = (): Readonly<Partial<Record<HostCode | TraceFormatError['code'], string>>> => ({
  NODE_NOT_USABLE: '; choose another one with --node PATH',
  COPY_UNUSABLE: forAudience({
    terminal: '; use --in-place to run in the folder itself',
    editor: '; turn on traceConcurrency.explore.inPlace to run in the folder itself',
  }),
  NODE_MISSING: '; install Node.js 26 or newer',
  TRACER_MISSING: '; reinstall trace-concurrency',
  TRACE_VERSION_NEWER: '; open it with a newer trace-concurrency',
  TRACE_TOO_MANY_THREADS: '; record fewer workers and processes, or only the end of the run with --keep',
});

export interface Failure {
  readonly code: number;
  /** The error message on one line, without a line break. */
  readonly line: string;
}

/** Rethrows unexpected errors, so that Node.js prints their stack. `subcommand`: null if none was given. */
export function failureOf(error: unknown, subcommand: string | null): Failure {
  const name = 'trace-concurrency';
  if (error instanceof UsageError) {
    const help = `${name}${subcommand === null ? '' : ` ${subcommand}`} --help`;
    return { code: exitCodes.wrongUsage, line: `${name}: ${subcommand === null ? '' : `${subcommand}: `}${error.message} (see "${help}")` };
  }
  if (error instanceof NotSimulatedError) return { code: exitCodes.wrongUsage, line: `${name}: ${oneLine(error.message)}` };
  if (error instanceof ConsentError) return { code: exitCodes.wrongUsage, line: `${name}: ${refusalMessage(error.actions, subcommand)}` };
  if (error instanceof HostError && error.code === 'COPY_UNUSABLE' && subcommand === 'run')
    return {
      code: exitCodes.wrongUsage,
      line: `${name}: ${oneLine(error.message)}; to run it only once, name the class with --instances NAME`,
    };
  if (error instanceof HostError)
    return { code: hostExitCodes[error.code], line: `${name}: ${oneLine(error.message)}${adviceByCode()[error.code] ?? ''}` };
  if (error instanceof TraceFormatError)
    return { code: exitCodes.invalidTrace, line: `${name}: ${oneLine(error.message)}${adviceByCode()[error.code] ?? ''}` };
  throw error;
}

function oneLine(text: string): string {
  return text.replaceAll(/\s*\n\s*/g, ' ');
}
