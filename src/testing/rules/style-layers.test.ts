// A rule outside of any cascade layer overrides every Tailwind utility, whatever its selector.
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'

const root = path.resolve(import.meta.dirname, '../../..')
const ui = path.join(root, 'src/ui')
const files = fs.readdirSync(ui, { recursive: true, encoding: 'utf8' })
const read = (file: string): string => fs.readFileSync(path.resolve(ui, file), 'utf8')

/** Monaco's scripts import its own styles without a layer, so only such a rule can override them. */
const UNLAYERED = path.join('editor', 'monaco', 'monaco.css')
/** It must override utilities such as `outline-none`. */
const FORCED_COLORS = path.join('base', 'theme', 'forced-colors.css')
const LAYERED = [
  /^@layer base, components;$/,
  /^@layer (base|components|components\.shared) \{$/,
  /^@import "[^"]+" layer\(base\);$/,
  /^@import "(\.|@fontsource-variable\/|tailwindcss")/,
  /^@(source|theme|custom-variant) /,
]

/** Returns the lines that begin a top-level statement. The formatter indents all others. */
function topLevelLines(css: string): readonly string[] {
  return css.split('\n').filter((line) => /^[^\s}]/.test(line) && !line.startsWith('/*'))
}

it('has every style rule in a layer below the utilities', () => {
  const unlayered = files
    .filter((file) => file.endsWith('.css'))
    .filter((file) =>
      topLevelLines(read(file)).some((line) => !LAYERED.some((form) => form.test(line))),
    )
  expect(unlayered.sort()).toEqual([FORCED_COLORS, UNLAYERED])
})

it("imports a library's styles from a style sheet, because a script can't name a layer", () => {
  const importers = files.filter(
    (file) => /\.tsx?$/.test(file) && /^import '[^.][^']*\.css'/m.test(read(file)),
  )
  expect(importers).toEqual([])
})

it.each(['index.html', 'player.html'])("declares the layers' order in %s", (page) => {
  const html = read(path.join(root, page))
  expect(html).toContain('@layer properties, theme, base, components, utilities;')
})
