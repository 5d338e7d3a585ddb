// A program that sets an exit code itself, for example a test runner. Its pending function is still a finding.

async function lock(): Promise<void> {
  await new Promise(() => {}); // finds: never-settled: lock …
}

void lock();
process.exitCode = 3;
