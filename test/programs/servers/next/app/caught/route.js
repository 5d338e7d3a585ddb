const text = '{';

export async function GET() {
  try {
    return Response.json(JSON.parse(text)); // /caught: SyntaxError
  } catch {
    return Response.json({ error: 'sorry' }, { status: 500 });
  }
}
