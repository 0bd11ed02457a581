// Matches images against lists of repositories.

/** Returns an image's repository as people write it: `nginx`, `acme/shop`, `quay.io/acme/shop`. */
export const shortRepository = (image: string): string =>
  image.replace(/@.*|:[^/@]*(@.*)?$/, '').replace(/^(docker\.io\/)?(library\/)?/, '')

/** Whether a repository matches one of the patterns, in which one `*` matches any text. */
export function matchesImage(patterns: readonly string[], repository: string): boolean {
  return patterns.some((pattern) => {
    const [start = '', end] = pattern.split('*')
    if (end === undefined) return pattern === repository
    return repository.startsWith(start) && repository.slice(start.length).endsWith(end)
  })
}
