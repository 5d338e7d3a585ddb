import { loadItem } from '../../../items.ts';

export async function GET({ params }) {
  return Response.json(await loadItem(params.name));
}
