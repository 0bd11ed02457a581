const absentNamePattern =
  /(^|[^a-z])(does-?not-?exist|doesnt-?exist|no-?such(-[a-z]+)*|non-?existent|non-?existing|nope|not-?found|bogus|typo|missing|no-?image)([^a-z]|$)/

/**
 * Whether a repository or tag has a name that is meant not to exist, such as
 * `nginx:does-not-exist`.
 */
export const isNamedAbsent = (name: string): boolean => absentNamePattern.test(name.toLowerCase())
