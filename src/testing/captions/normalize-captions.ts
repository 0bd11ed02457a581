/** Matches the ReplicaSet's hash and the random suffix of a generated pod name. */
const SUFFIX = /(?<=-)(?:[4-9bcdf]{7,10}-)?[bcdfghjklmnpqrstvwxz2456789]{5}\b/g
const MACHINE = /\b(master|worker)-\d+\b/g
/** Matches a short countdown, whose value depends on when the caption was rendered. */
const SHORT_WAIT = /\bin \d+ s\b/g

/** Matches the countdown of the default toleration, which may be read a moment after it began. */
const TOLERATION_WAIT = /\bin 4:59\b/g
/** Matches the number of failed requests, and the reason why the first one failed. */
const FAILED_REQUESTS = /\d+(?= requests? failed)|(?<=started to fail: ).*(?=\.$)/g
/** Matches captions about leader leases. Which master holds one, and which takes over, is random. */
const LEASE_CAPTION = /^The leader leases? of |couldn't renew (its|their) leader lease/
/** Matches the old leader's caption, which comes before or after the election by chance. */
const STEP_DOWN_CAPTION = /^master-\d+ has only 1 of/
/** Matches the part of a timeout's caption that depends on which master held the leases. */
const SINCE_TAKEOVER = /(?<=master-\d+ has sent no heartbeat) .*(?=, so)/

/**
 * Normalizes captions so that they are the same for any run of a demo. Elections and pod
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
  const deterministic = sentences.filter(
    (sentence) => !LEASE_CAPTION.test(sentence) && !STEP_DOWN_CAPTION.test(sentence),
  )
  return deterministic.map((sentence) =>
    sentence
      .replace(SINCE_TAKEOVER, ' …')
      .replace(FAILED_REQUESTS, '…')
      .replace(SUFFIX, 'x')
      .replace(TOLERATION_WAIT, 'in 5:00')
      .replace(SHORT_WAIT, 'in … s')
      .replace(MACHINE, (machine, role: string) => nameOf(machine, role)),
  )
}
