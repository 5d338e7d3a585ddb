import { loadItem } from '../src/items.ts';

export default async function Home() {
  const { name } = await loadItem('home');
  return <main>{name}</main>;
}
