// Plays the process in the terminal of a run, and ends the run with a stored trace.

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { runFolderOf } from '../../../src/host/traces/traceOnDisk.ts';
import { manifestFileName } from '../../../src/model/contract/launch.ts';
import { copyRelocated, storedFolder, storedProject } from '../vscode/stored.ts';
import { until } from './prompts.ts';

export function playRun(terminal) {
  const { shellArgs, cwd } = terminal.creationOptions;
  const { args, report, findings, stop } = JSON.parse(shellArgs[1]);
  const file = args[args.indexOf('--out') + 1];
  const folder = runFolderOf(file);
  const write = (ended, hasOutput = false) =>
    writeFileSync(report, JSON.stringify({ terminal: process.pid, commandLine: process.pid, hasOutput, ended }));
  // The folder keeps a second run in the same second from taking this name.
  mkdirSync(folder);
  write(null);
  return {
    terminal,
    file,
    folder,
    /** The arguments of the command line after the path of the trace. */
    args: args.slice(args.indexOf('--out') + 2),
    subcommand: args[0],
    isStopped: () => existsSync(stop),
    reportOutput: () => write(null, true),
    /** Writes the manifest of the run, which has no records. */
    begin(changes = {}) {
      const { ended: _, ...manifest } = readRecordedRun(join(storedFolder, 'words.ctrace')).manifest;
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, manifestFileName), JSON.stringify({ ...manifest, cwd, ...changes }));
    },
    /** Ends with the stored trace of this name, or with none. Resolves with the findings that the terminal is to print. */
    async end(name: string | null, { code = 0, signal = null, ...changes } = {}) {
      const own = { command: args.slice(-1), startedAt: new Date().toISOString(), ...changes };
      if (name !== null) copyRelocated(join(storedFolder, `${name}.ctrace`), file, storedProject, cwd, own);
      rmSync(folder, { recursive: true, force: true });
      write({ code, signal });
      await until(() => existsSync(findings));
      return readFileSync(findings, 'utf8');
    },
  };
}
