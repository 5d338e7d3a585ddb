import { loadItem } from '../items.ts';

export async function load() {
  return loadItem('home');
}
