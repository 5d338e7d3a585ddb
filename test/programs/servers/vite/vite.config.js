function configureServer(server) {
  server.middlewares.use('/items', (request, response) =>
    server.ssrLoadModule('/src/render.ts').then(({ render }) => render(request.url, response)),
  );
}

export default { cacheDir: '.vite', plugins: [{ name: 'items', configureServer }] };
