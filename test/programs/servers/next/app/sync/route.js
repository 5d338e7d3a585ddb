const users = new Map();

export function GET() {
  return Response.json(users.get(1).email); // /sync: TypeError: Cannot read properties of undefined
}
