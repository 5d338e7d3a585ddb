// Removes what belongs to one machine or user from the schedule of a failure, so that it can be committed.

import type { OperationSite } from '../../model/schedule/schedule.ts';
import type { ScheduleFile } from '../../model/schedule/scheduleFile.ts';
import { maskName } from '../../model/texts/secrets.ts';
import { baseName, type SourceLocation } from '../../model/trace/sourceLocation.ts';

/** Another machine may be much slower. */
const minLimitMs = 60_000;

/** The folders of an absolute path or a file URL, in a message. */
const folders = /(?<![\w.:/\\-])(?:file:\/\/|[A-Za-z]:)?(?:[\\/]+[^\s'"`\\/]+)+[\\/]+/g;

/**
 * A replay uses none of the changed values to decide the order.
 * @param command - without absolute paths
 * @param home - the user's home folder, which may contain spaces
 */
export function portableSchedule(file: ScheduleFile, command: readonly string[], home: string): ScheduleFile {
  const clean = (text: string): string => maskName(text.replaceAll(file.cwd, '.').replaceAll(home, '/home')).replaceAll(folders, '…/');
  return {
    ...file,
    runId: '',
    cwd: '.',
    command,
    isProgram: false,
    limitMs: Math.max(file.limitMs, minLimitMs),
    failure: { ...file.failure, error: clean(file.failure.error) },
    threads: file.threads.map((thread) => ({
      ...thread,
      sites: Object.fromEntries(Object.entries(thread.sites).map(([key, site]) => [key, portableSite(site)])),
    })),
  };
}

function portableSite(site: OperationSite): OperationSite {
  return { ...site, call: site.call && portableLocation(site.call), userCode: site.userCode && portableLocation(site.userCode) };
}

/** The files of the project are relative already. */
function portableLocation(location: SourceLocation): SourceLocation {
  if (location.file.startsWith('./')) return location;
  const inPackage = location.file.lastIndexOf('/node_modules/');
  return { ...location, file: inPackage < 0 ? baseName(location.file) : `.${location.file.slice(inPackage)}` };
}
