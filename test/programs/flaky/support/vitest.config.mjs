// Keeps Vitest from using the configuration of the repository.
export default {};
