// Uses a dev server with and without the tracer, and checks its responses and its trace.

import { deepEqual, equal, ok } from 'node:assert/strict';
import { join, relative } from 'node:path';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { sourceLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { taskKinds } from '../../../src/model/vocabulary.ts';
import { commandLine } from '../../e2e/support/runs.ts';
import { compareFailures } from '../announcedFailures.ts';
import type { DevServer } from './devServers.ts';
import { useDevServer } from './useDevServer.ts';

/** The edit moves the function by two lines. */
const editedFunction = ['loadItem src/items.ts:7', 'loadItem src/items.ts:9'];

/** `installation`: the folder that has the packages of the server. `options`: of `run`. @throws AssertionError */
export async function checkDevServer(server: DevServer, installation: string, options: readonly string[] = []): Promise<void> {
  const folder = join(installation, 'build', `${server.project}-server`);
  const file = `${folder}.ctrace`;
  const responses = await useDevServer(server, folder, [process.execPath, commandLine, 'run', '--quiet', ...options, '--out', file, '--']);
  const { trace, damage } = loadTrace(file);
  deepEqual(listFunctions(trace, folder), [...server.functions, ...editedFunction].sort());
  const threads = trace.lanes.filter(({ name }) => name === 'loadItem').map(({ thread }) => thread);
  equal(threads.length, new Set(threads).size, 'A thread has several lanes for the edited function.');
  ok(
    trace.lanes.some(({ name }) => name === server.route),
    `There is no lane ${server.route}.`,
  );
  const recordedQueries = trace.lanes.filter(({ name }) => name.includes('secret'));
  deepEqual(recordedQueries, []);
  const failures = compareFailures(trace, server.failingFiles?.map((name) => join(folder, name)) ?? []);
  deepEqual(failures.found, failures.announced);
  // On a busy machine, any code can cause a short stall, which is only information.
  deepEqual(
    createCheckReport(trace, damage)
      .findings.filter(({ severity, rule }) => severity !== 'information' && rule !== 'request-failed')
      .map(({ message }) => message),
    [],
  );
  deepEqual(responses, await useDevServer(server, folder, []));
}

function listFunctions(trace: Trace, folder: string): readonly string[] {
  const { tasks, strings } = trace;
  const found = new Set<string>();
  for (let task = 0; task < tasks.count; task++) {
    const location = taskKinds[tasks.kind[task]] === 'async function' ? sourceLocation(trace, tasks.source[task]) : null;
    if (location !== null) found.add(`${strings[tasks.name[task]]} ${relative(folder, location.file)}:${location.line}`);
  }
  return [...found].sort();
}
