// The help text of `replay`, at most 80 columns wide.

export const replayHelp = `Usage: trace-concurrency replay FILE [options] [-- command [args…]]

Runs a command in the order that "explore" has saved in FILE. If the code has
changed, it says at which callback the run differs, and continues from there.

Without a command, runs the one that you explored, in its folder. For a file
from another machine, pass the command, which then runs in the current folder.

  --times N      Repeat it N times, and print only the results
  --debug        Wait for a debugger on port 9229. Set breakpoints in your own
                 files. They change neither the order nor any timeout
  --trace FILE   Also record the run, and write its trace to FILE
  --variables    With --trace: record values too, for "why"
  --variables-in GLOB
                 Record values only in these files, as for "run"
  --include PATH Trace the files below PATH as your code, as for "run"
  --reset COMMAND
                 Run this shell command before each run, as for "explore"
  --allow NAME, --ask
                 As for "explore". Only a single run needs no consent
  --in-place     Run in the folder itself, instead of a copy
  --timeout 20s  A run that takes longer has failed. Default: 15 s more than
                 in "explore"
  --node PATH    Use this Node.js, as for "run"

For a schedule of "explore --faults" or "explore --step":

  --without NAME#N  Lose the Nth message with this name. On a stream, that
                    resets its connection
  --with FAULT      Add a fault, in the JSON format of the schedule file
  --out FILE        Save the schedule of this run
  --json            Print one JSON object in place of the nodes' output
  --start COMMAND, --invariants F
                    The nodes and the invariants, for a file from elsewhere

Exits with code 1 if the command failed, and with 0 if it passed.
`;
