// The help texts of `explore` and `replay`, at most 80 columns wide.

export const exploreHelp = `Usage: trace-concurrency explore [options] program [args…]
       trace-concurrency explore [options] -- command [args…]
       trace-concurrency explore --all program [args…]
       trace-concurrency explore --duplicate -- command
       trace-concurrency explore --faults all [--start COMMAND]… [client]

Runs a test or program many times, each time with its timers and I/O callbacks
in another order that Node.js could produce. Stops at a failure, names the two
events whose order decides, and saves the schedule for "replay".

Each run has its own copy of the current folder, with links to its packages.
The search asks before it repeats a write to a local server or to a file
outside the copy, and before it uses another host or a program other than
Node.js. Without a terminal, it exits with code 2 and names the --allow.
Select as few tests as you can:

  trace-concurrency explore -- npx vitest run cart.test.ts -t checkout

Options (must come before the program)
  --all          Try every order of a small program with one thread, and list
                 all that it can print. A sleep may then take any time
  --runs N       Try at most N schedules. Default: 100, or no limit with --for
                 or --all
  --for 30s      Start no further schedule after this time. Default with --all
                 and without --runs: 60s
  --seed S       Start with this seed, to try other schedules. Default: 0
  --jobs N       Run N schedules at a time. Use 1 if the runs share a port.
                 Default: the number of processors, at most 8, and 1 with
                 --reset or once a run has reached a real server
  --reset COMMAND
                 Run this shell command before each run, to restore the data
                 of a database. It allows the databases on this machine. The
                 search stops if it fails
  --allow NAME   Let every run use a host (db.example.com), a local server
                 (localhost:5432), a file or folder (./data), or a program
                 (curl). Repeat it for each
  --ask          Read the answers to those questions from the standard input,
                 even if it is not a terminal
  --timeout 20s  A run that takes longer has failed. Default: ten times the
                 duration of the first run, and at least 10 s
  --in-place     Run in the current folder itself, one schedule at a time
  --out FILE     Save the schedule of a failure in FILE. Default:
                 .trace-concurrency/<time>-<program>.schedule.json
  --fail-on doubt
                 Also exit with code 1 if the search has a doubt, for example
                 because all runs had the same order
  --no-timeline  Do not record the failing and the passing run
  --variables    Record values in their traces, for "why"
  --variables-in GLOB
                 Record values only in these files, as for "run"
  --json         Print one JSON object
  --markdown     Print Markdown, for CI or a coding agent
  --progress     Print the progress to stderr, even if that is not a terminal
  --node PATH    Use this Node.js, as for "run"

With --duplicate, the command runs once, and its HTTP servers get each request
that may write three times: twice at once, and then once more. A route has a
race if the two at once end worse. This repeats real actions, such as payments.
Use it with your tests, or use a server by hand and press Ctrl+C.

  trace-concurrency explore --duplicate -- npm test

  --allow NAME   Let the program reach this host, or start this program.
                 Repeat it for each. By default, both are blocked
  --ask          Start only after "y" on the standard input
  --out FILE     Write the trace to FILE
  --timeout 5m   End the program after this time
  --fail-on doubt
                 Also exit with code 1 if a route that may write was not checked

It also takes --reset, --in-place, --start, --json, --markdown and --node. It
exits with code 1 if it has found a race, whatever the command's own code is.

With --faults, all nodes of a cluster run in lockstep on a simulated network,
and each run has other faults. The report has the faults that a failure needs.

  trace-concurrency explore --faults all --expect "at most one role=leader" \\
    --start "node server.js 1" --start "node server.js 2"

  --faults KINDS   all, or some of delay, reorder, lose, repeat, reset, split,
                   partition, pause, crash and power. "all" leaves out kill
  --start COMMAND  Start a node, as for "run". A program can also fork them
  --expect TEXT    Check a ready-made invariant. It can be given several times:
                     at most one role=leader [per term]
                     never outcome=commit and outcome=abort
                     one role=leader in the end
                     same leader in the end
  --invariants F   Check the functions that the file F exports
  --instances NAME Make a node of each instance of this class, or each call of
                   this function. Their own transport loses a message only if
                   --faults names lose. "auto" first runs the program without
                   the simulation, to find the class.
  --include PATH   Treat the files below PATH as your code, so that faults hit
                   the messages that a package delivers between instances
  --node-state NAMES
                   Follow these variables as the state of a node.
                   --message-fields and --name-field are also as for "run"
  --fail-on KINDS  Some of invariant, error, exit and hang. Default: all four.
                   Add doubt to fail if something was not checked
  --duration 30s   Simulate a program that never ends for this time
  --timeout 60s    The real time that one start or one callback may take
  --step           Search nothing: deliver each message and break nodes
                   yourself, with one action in each line of the input

Ctrl+C stops the search and prints what is known so far.
Exits with code 1 if the command failed, 0 if it didn't, and 130 if canceled.
A run with a deadlock has failed, whatever its exit code.
`;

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
  --with FAULT      Add a fault, written in JSON as those of the file are
  --out FILE        Save the schedule of this run
  --json            Print one JSON object in place of the nodes' output
  --start COMMAND, --invariants F
                    The nodes and the invariants, for a file from elsewhere

Exits with code 1 if the command failed, and with 0 if it passed.
`;
