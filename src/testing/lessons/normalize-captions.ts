/** Matches the random suffix of a generated pod name. */
const SUFFIX = /(?<=-)[bcdfghjklmnpqrstvwxz2456789]{5}\b/g
const MACHINE = /\b(master|worker)-\d+\b/g
/** Matches a short countdown, whose value depends on when the caption was rendered. */
const SHORT_WAIT = /\bin \d+ s\b/g

/**
 * Matches captions about leader election. Which master holds a lease, and which takes over, is
 * random.
 */
const LEASE_CAPTION = /^(master-\d+ now runs the active |kube-.* lost (its|their) leader lease)/
const LEASE_CLAUSE = /(?<= now leads etcd)(,? and (runs|master-\d+ now runs) .*)?\.$/

/**
 * Normalizes captions so that they are the same for any run of a lesson. Elections and pod
 * placement are random, so machines are renumbered in order of first mention.
 */
export function normalizeCaptions(sentences: readonly string[]): readonly string[] {
  const names = new Map<string, string>()
  const counts = new Map<string, number>()
  const nameOf = (machine: string, role: string) => {
    const existing = names.get(machine)
    if (existing) return existing
    const count = (counts.get(role) ?? 0) + 1
    counts.set(role, count)
    names.set(machine, `${role}-${count}`)
    return `${role}-${count}`
  }
  const deterministic = sentences.filter((sentence) => !LEASE_CAPTION.test(sentence))
  return deterministic.map((sentence) =>
    sentence
      .replace(LEASE_CLAUSE, ' …')
      .replace(SUFFIX, 'x')
      .replace(SHORT_WAIT, 'in … s')
      .replace(MACHINE, (machine, role: string) => nameOf(machine, role)),
  )
}
