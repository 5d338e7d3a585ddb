// The least that a tracer of requests has to do: read the clock when each one starts and ends. Records nothing.
const { subscribe } = require('node:diagnostics_channel');

const times = new Float64Array(1);
for (const channel of ['http.server.request.start', 'http.server.response.finish'])
  subscribe(channel, () => {
    times[0] = performance.now();
  });
