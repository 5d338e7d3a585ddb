// A scheduler of generators. Each yields a function, which gets the callback that resumes it.
const ready = [];

export function start(task) {
  if (ready.push(task) === 1) setImmediate(runReady);
}

function runReady() {
  for (const task of ready.splice(0)) {
    const { done, value: subscribe } = task.next();
    if (!done) subscribe(() => start(task));
  }
}

export const pause = (ms) => (resume) => setTimeout(resume, ms);

export function createLock() {
  const queue = [];
  return {
    acquire: () => (resume) => queue.push(resume) === 1 && resume(),
    release() {
      queue.shift();
      queue[0]?.();
    },
  };
}
