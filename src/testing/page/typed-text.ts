// Random text with a typist's timing, for the tests of keys that miss the editor.
import { randomStream } from '#engine/sim/random'

const OPENINGS = [
  'apiVersion: v1',
  'kind: Pod',
  '---',
  '# a comment',
  '  name: web',
  '',
  'metadata:',
]
/** Mostly shortcuts, so that many words consist of nothing else. */
const CHARACTERS = [...'123[].,jwbrncatpmevxf-0/`?   :#kiB']
const KEY_GAPS_MAX_MS = [30, 150, 450, 900, 1900]
/** Spaces and Enters at the very start of a text can be told from deliberate ones only by their speed. */
const FIRST_SPACES_GAP_MAX_MS = 450
const LINE_PAUSE_MAX_MS = 12_000

/** A key's name, and the time until the next one. */
export interface TypedKey {
  readonly key: string
  readonly gapMs: number
}

/** Returns the keys of a manifest's usual first line, then of a field and some random lines. */
export function typedText(seed: number): readonly TypedKey[] {
  const random = randomStream(seed, 'typed text')
  const pick = <T>(items: readonly T[]) => items[random.below(items.length)]!
  const line = () => Array.from({ length: random.below(10) }, () => pick(CHARACTERS)).join('')
  const lines = [OPENINGS[seed % OPENINGS.length], '  image: nginx', line(), line(), line(), line()]
  const text = `${lines.join('\n')}\n`
  const gapMaxMs = pick(KEY_GAPS_MAX_MS)
  return [...text].map((key, index) => {
    const isLeading = index < text.search(/\S/)
    if (key === '\n' && !isLeading) {
      return { key: 'Enter', gapMs: random.below(pick([gapMaxMs, LINE_PAUSE_MAX_MS])) }
    }
    const maxMs = isLeading ? Math.min(gapMaxMs, FIRST_SPACES_GAP_MAX_MS) : gapMaxMs
    return { key: key === '\n' ? 'Enter' : key, gapMs: random.between(maxMs / 2, maxMs) }
  })
}
