// The help texts of the commands for several machines, at most 80 columns wide.

import { explainTrace } from './help.ts';

export const mergeHelp: string = `Usage: trace-concurrency merge TRACE TRACE... -o FILE

Joins the traces of several machines, containers or separately started programs.
Causes, vector clocks and findings then follow the messages between them. The
clocks of the machines are aligned by these messages; the first trace sets the
reference.

${explainTrace}

  -o, --out FILE    The trace to write
`;

export const pullHelp = `Usage: trace-concurrency pull STORE --trace-id ID -o FILE
       trace-concurrency pull STORE --at TIME [--for 30s] -o FILE

Fetches what programs have uploaded with --store, follows their peers, and
merges it into one trace. STORE is a folder or s3://BUCKET/PREFIX.

  --trace-id ID     The records around a request with this OpenTelemetry trace
                    id. In a large store, --at makes the search faster
  --at TIME         The records from this time on, such as 2026-11-21T09:15:30Z.
                    Without a zone, it is local time
  --for 30s         The length of that time. Default: 30s
  --machine NAME    Start from this machine only. Can be repeated
  -o, --out FILE    The trace to write
  --progress        Print the progress also if stderr is not a terminal

The exit code is 1 if the store has no such records.
`;
