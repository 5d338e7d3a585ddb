// A program that exits in its handler of SIGTERM, as servers do: what was still waiting is not stuck.

async function waitForRequests(): Promise<void> {
  await new Promise((resume) => setTimeout(resume, 60_000));
}

process.once('SIGTERM', () => process.exit(0));
void waitForRequests();
setTimeout(() => process.kill(process.pid, 'SIGTERM'), 50);
