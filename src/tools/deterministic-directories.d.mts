export const deterministicDirectories: readonly string[]
