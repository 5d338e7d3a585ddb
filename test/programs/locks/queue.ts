// A queue with one worker function, like `fastq`.

export function createQueue<Job>(worker: (job: Job) => Promise<void>, concurrency: number) {
  const waiting: (() => void)[] = [];
  let free = concurrency;
  const next = () => {
    free++;
    waiting.shift()?.();
  };
  const push = (job: Job) =>
    new Promise((resolve) => {
      const start = () => resolve(worker(job).finally(next));
      if (free-- > 0) start();
      else waiting.push(start);
    });
  return { push };
}
