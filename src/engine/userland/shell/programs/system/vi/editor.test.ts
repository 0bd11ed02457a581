import { expect, it } from 'vitest'
import { ViEditor } from './editor'
import { renderScreen } from './screen'
import { ViSession } from './session'

/**
 * Returns an editor after pressing `keys`, in which `␛` is Escape, `⏎` Return, `⌫`
 * Backspace, `→` the right arrow, `▦` Ctrl+V, and `📋` a paste of two lines.
 */
function applyKeys(content: string, keys: string): ViEditor {
  const denied = () => ({ ok: false, error: 'EACCES' }) as const
  const editor = new ViEditor(
    new ViSession(content, { read: denied, write: denied }, { recordGap: ({ notice }) => notice }),
  )
  const codes: { readonly [symbol: string]: string } = {
    '␛': '\x1b',
    '⏎': '\r',
    '⌫': '\x7f',
    '→': '\x1b[C',
    '▦': '\x16',
    '📋': '\x1b[200~dd\n :q\x1b[201~',
  }
  for (const key of keys) editor.press(codes[key] ?? key)
  return editor
}

const sample = 'one two three\nfour five\n  six\n'

it.each([
  ['ihello ␛', 'hello one two three\nfour five\n  six\n'],
  ['A!␛', 'one two three!\nfour five\n  six\n'],
  ['joopen⏎more␛', 'one two three\nfour five\nopen\nmore\n  six\n'],
  ['Ofirst␛', 'first\none two three\nfour five\n  six\n'],
  ['x', 'ne two three\nfour five\n  six\n'],
  ['3x', ' two three\nfour five\n  six\n'],
  ['dw', 'two three\nfour five\n  six\n'],
  ['2dw', 'three\nfour five\n  six\n'],
  ['wcwTWO␛', 'one TWO three\nfour five\n  six\n'],
  ['dd', 'four five\n  six\n'],
  ['2dd', '  six\n'],
  ['ddp', 'four five\none two three\n  six\n'],
  ['yyP', 'one two three\none two three\nfour five\n  six\n'],
  ['wD', 'one \nfour five\n  six\n'],
  ['Gdd', 'one two three\nfour five\n'],
  ['GI-␛', 'one two three\nfour five\n  -six\n'],
  ['J', 'one two three four five\n  six\n'],
  ['rO~', 'one two three\nfour five\n  six\n'],
  ['ddu', sample],
  ['dGu', sample],
  ['dG', ''],
  ['/five⏎x', 'one two three\nfour ive\n  six\n'],
  ['i⌫ab⌫c→d␛', 'acodne two three\nfour five\n  six\n'],
  ['jI⌫␛', 'one two threefour five\n  six\n'],
  ['$bd0', 'three\nfour five\n  six\n'],
  ['$bdw', 'one two \nfour five\n  six\n'],
  ['$jjkkx', 'one two thre\nfour five\n  six\n'],
  ['ftlciwX␛j.', 'one X three\nfourXfive\n  six\n'],
  ['dth', 'hree\nfour five\n  six\n'],
  ['jd}', 'one two three\n'],
  ['>>', '\tone two three\nfour five\n  six\n'],
  [':set et sw=2⏎Vj>.', '    one two three\n    four five\n  six\n'],
  [':set et sw=2⏎Vj2>3<<', '  one two three\n  four five\nsix\n'],
  ['VjyGp', `${sample}one two three\nfour five\n`],
  ['V/five⏎d', '  six\n'],
  ['wved', 'one  three\nfour five\n  six\n'],
  ['jVj:s/^/# /⏎', 'one two three\n# four five\n#   six\n'],
  [':%s/ \\(t\\)/\\r\\/\\1/g⏎', 'one\n/two\n/three\nfour five\n  six\n'],
  [':.,+1d⏎p', '  six\none two three\nfour five\n'],
  ['?f.⏎nx', 'one two three\nour five\n  six\n'],
  ['ddoa⏎b␛yyuu\x12', 'four five\n  six\n'],
  ['dd:e!⏎', sample],
  [':g/o/d⏎p', '  six\nfour five\n'],
  [':v/f/d⏎', 'four five\n'],
  [':2,$g!/six/d⏎', 'one two three\n  six\n'],
  [':g/i/s//I/⏎', 'one two three\nfour fIve\n  sIx\n'],
  [':g/five/s/o/0/⏎', 'one two three\nf0ur five\n  six\n'],
  [':g/e/d⏎u', sample],
  ['📋', 'dd\n :qone two three\nfour five\n  six\n'],
  ['$d📋x', 'one two threedd\n :\nfour five\n  six\n'],
  ['wve📋', 'one dd\n :q three\nfour five\n  six\n'],
  [':set ai⏎GA📋', 'one two three\nfour five\n  sixdd\n :q\n'],
  [':s/one/📋⏎', 'dd  :q two three\nfour five\n  six\n'],
  ['📋u', sample],
])('%s', (keys, expected) => {
  expect(applyKeys(sample, keys).session.text.content).toBe(expected)
})

// The results are those of Vim 9.0.
it.each([
  ['▦GI# ␛', '# a:|#   bb: 1|# |#   c: 22'],
  ['jll▦jjI- ␛', 'a:|  - bb: 1||  - c: 22'],
  ['▦GI# ␛u', 'a:|  bb: 1||  c: 22'],
  ['▦jI#␛.', '##a:|##  bb: 1||  c: 22'],
  ['▦jIx⏎␛', 'x|a:|  bb: 1||  c: 22'],
  ['jll▦jjA!␛', 'a:|  b!b: 1|   !|  c!: 22'],
  ['▦G$A;␛', 'a:;|  bb: 1;|;|  c: 22;'],
  ['j▦jjld', 'a:|bb: 1||c: 22'],
  ['jll▦jjlD', 'a:|  ||  '],
  ['jll▦jjcxy␛', 'a:|  xyb: 1||  xy: 22'],
  ['j▦jjr#', 'a:|# bb: 1||# c: 22'],
  ['j▦jj>', 'a:|    bb: 1||    c: 22'],
  ['j▦jj2>', 'a:|      bb: 1||      c: 22'],
  ['▦G<', 'a:|bb: 1||c: 22'],
  ['▦jlyP', 'a:a:|    bb: 1||  c: 22'],
  ['▦jlyG$p', 'a:|  bb: 1||  c: 22a:|         '],
  ['▦j:s/:/=/⏎', 'a=|  bb= 1||  c: 22'],
  ['▦j▦x', 'a:| bb: 1||  c: 22'],
])('block: %s', (keys, expected) => {
  const editor = applyKeys('a:\n  bb: 1\n\n  c: 22\n', `:set et sw=2⏎${keys}`)
  expect(editor.session.text.lines.join('|')).toBe(expected)
})

it('highlights a block', () => {
  const { text } = renderScreen(applyKeys(sample, 'l▦jl'), { columns: 40, top: 0 })
  expect(text).toContain('o\x1b[7mne\x1b[0m two')
  expect(text).toContain('f\x1b[7mou\x1b[0mr five')
  expect(text).toContain('-- VISUAL BLOCK --')
})

it('accepts :syntax on', () => {
  expect(applyKeys(sample, ':syntax on⏎').session.message).toBe('')
})

it.each([
  ['/seven⏎', 'Pattern not found: seven'],
  [':9d⏎', 'Invalid range'],
  [':wq /etc/hosts⏎', "Can't open file for writing: Permission denied"],
  [':set nu wrap⏎', '":set wrap" is not simulated'],
  [':g/zzz/d⏎', 'Pattern not found: zzz'],
  [':g/o/normal x⏎', 'only d and s are simulated'],
  [':sort⏎', '":sort" is not simulated'],
  ['yG99999999pggyG9999p', 'Resulting text too long'],
])('%s fails', (keys, message) => {
  expect(applyKeys(sample, keys).session.message).toContain(message)
})

it('keeps CRLF line ends, and shows control characters as text', () => {
  const editor = applyKeys('a\x1b[2J\r\n', 'ob␛')
  expect(editor.session.text.content).toBe('a\x1b[2J\r\nb\r\n')
  expect(renderScreen(editor, { columns: 40, top: 0 }).text).toContain('a^[[2J\x1b[K')
})
