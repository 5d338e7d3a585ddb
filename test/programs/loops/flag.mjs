export let isStopped = false;
export const stop = () => {
  isStopped = true;
};
