// Preload script that starts dd-trace with its default options.
require('node:module').createRequire(`${process.env.PEERS}/`)('dd-trace').init();
// dd-trace patches a module when it is required, but the workload imports it.
require('node:http');
