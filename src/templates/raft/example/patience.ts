// Adapts the timeouts of the example to the machine. Raft is safe at any speed, but makes progress only if messages beat its timeouts.

import { ClientError } from '../src/client.ts';
import type { Cluster } from './cluster.ts';

/** The usual timeouts suit a machine on which the servers start within this time. */
const usualStartMs = 2500;
/** An election, with the search of the clients for its winner, takes less. */
const maxSilenceMs = 3000;
/** Long enough for the timeouts to double five times. */
export const giveUpMs = 120_000;

/**
 * Lengthens the timeouts if the servers were slow to start, and doubles them whenever the clients have got no answer for long.
 * Returns a function to call after each answer.
 */
export function adaptPatience(cluster: Cluster, startMs: number): () => void {
  let isAnswered = false;
  function raise(patience: number): void {
    if (patience <= cluster.patience) return;
    performance.mark(`timeouts ×${patience}`);
    console.error(`The cluster is slow, so its timeouts are now ${patience} times as long.`);
    void cluster.setPatience(patience);
  }
  function checkLater(): void {
    isAnswered = false;
    setTimeout(check, maxSilenceMs * cluster.patience).unref();
  }
  function check(): void {
    if (!isAnswered) raise(2 * cluster.patience);
    checkLater();
  }
  const giveUp = setTimeout(() => {
    throw new ClientError('maybe', 'the machine may be too busy');
  }, giveUpMs).unref();
  raise(Math.ceil(startMs / usualStartMs));
  checkLater();
  return () => {
    isAnswered = true;
    giveUp.refresh();
  };
}
