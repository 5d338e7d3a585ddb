// Replaces the dd-trace agent: counts and discards traces. Prints its port and exits when stdin closes.
import http from 'node:http';

let traces = 0;
const agent = http.createServer((request, response) => {
  traces += Number(request.headers['x-datadog-trace-count'] ?? 0);
  request.resume().on('end', () => response.end(request.url === '/count' ? String(traces) : '{}'));
});
agent.listen(0, '127.0.0.1', () => process.stdout.write(`${agent.address().port}\n`));
process.stdin.resume().on('end', () => process.exit());
