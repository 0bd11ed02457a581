import { INVISIBLE, WIDE_SPACE } from '#engine/std/odd-spaces'
import { disorderOf, expandTabs, outlineOf, TAB_WIDTHS } from './outline'
import {
  extractFencedBlocks,
  extractHeredocs,
  withoutLineNumbers,
  withoutPrompts,
} from './pasted-wrapping'

/** The editor's text before and after the paste position. */
export interface PasteContext {
  readonly before: string
  readonly after: string
}

export interface RepairedPaste {
  readonly text: string
  /** A description of each repair, worded to follow "Pasted text: ". */
  readonly repairs: readonly string[]
}

type Repair = readonly [description: string, change: (text: string) => string]

/**
 * The repairs that apply to any pasted text. They fix characters that are never intended in a
 * manifest, such as non-breaking spaces.
 */
const CHARACTER_REPAIRS: readonly Repair[] = [
  ['replaced non-breaking spaces', (text) => text.split(WIDE_SPACE).join(' ')],
  ['removed invisible characters', (text) => text.split(INVISIBLE).join('')],
  ['straightened curly quotes', straightenQuotes],
]

/** The repairs for complete manifests only. In a fragment, the same patterns may be intended. */
const WRAPPING_REPAIRS: readonly Repair[] = [
  ['removed code fences', extractFencedBlocks],
  ['removed shell prompts', withoutPrompts],
  ['took the manifest out of the shell command', extractHeredocs],
  ['removed line numbers', withoutLineNumbers],
  ['replaced tabs with spaces', withoutTabs],
  ['removed the common indentation', withoutMargin],
  ['separated objects with ---', insertSeparators],
]

/**
 * Repairs common copy-and-paste damage in a manifest, and lists the repairs. Correct text is
 * unchanged.
 */
export function repairPasted(pasted: string, context: PasteContext = EMPTY_CONTEXT): RepairedPaste {
  const repairs: string[] = []
  let text = pasted.replace(/\r\n?/g, '\n')
  const apply = (all: readonly Repair[]) => {
    for (const [description, change] of all) {
      const changed = change(text)
      if (changed !== text) repairs.push(description)
      text = changed
    }
  }
  apply(CHARACTER_REPAIRS)
  if (!isManifest(text)) return { text, repairs }
  apply(WRAPPING_REPAIRS)
  const joined = separateFromContext(text, context)
  if (joined !== text && !repairs.includes('separated objects with ---')) {
    repairs.push('separated objects with ---')
  }
  return { text: joined, repairs }
}

const EMPTY_CONTEXT: PasteContext = { before: '', after: '' }

/** Whether the text contains a complete object, with `apiVersion` and `kind`, however it is wrapped. */
function isManifest(text: string): boolean {
  return /^[^\n]*?\bapiVersion:\s*\S/m.test(text) && /^[^\n]*?\bkind:\s*\S/m.test(text)
}

/** Straightens curly quotes around a whole value. Quotes inside a value are left alone. */
export function straightenQuotes(text: string): string {
  return text
    .replace(/(^|[:\-[{,]\s*)[“”„]([^“”„"\n]*)[“”](?=\s*($|[\]},:#]))/gm, '$1"$2"')
    .replace(/(^|[:\-[{,]\s*)[‘’‚]([^‘’‚'\n]*)[‘’](?=\s*($|[\]},:#]))/gm, "$1'$2'")
}

/** Replaces indenting tabs with spaces, using the tab width that gives the most consistent indentation. */
function withoutTabs(text: string): string {
  if (!text.includes('\t')) return text
  const disorder = (variant: string) => disorderOf(variant.split('\n').map(outlineOf))
  const variants = TAB_WIDTHS.map((width) => expandTabs(text, width))
  return variants.reduce((best, variant) => (disorder(variant) < disorder(best) ? variant : best))
}

/** Removes the indentation that all lines share, as in code copied from a list or an indented block. */
function withoutMargin(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '')
  const margin = Math.min(...lines.map((line) => line.length - line.trimStart().length))
  return margin === 0
    ? text
    : text.replace(/^ +/gm, (spaces) => (spaces.length < margin ? spaces : spaces.slice(margin)))
}

/**
 * Inserts `---` where a top-level `apiVersion`, `kind`, `metadata` or `spec` repeats, which starts
 * another object.
 */
function insertSeparators(text: string): string {
  const seen = new Set<string>()
  const lines: string[] = []
  for (const line of text.split('\n')) {
    const [, key] = /^(apiVersion|kind|metadata|spec):/.exec(line) ?? []
    if (/^(---|\.\.\.)(\s|$)/.test(line)) seen.clear()
    else if (key && seen.has(key)) {
      // Insert the `---` before any YAML comments directly above the repeated key, because they
      // belong to the next object.
      let index = lines.length
      while (index > 0 && lines[index - 1]?.startsWith('#')) index -= 1
      lines.splice(index, 0, '---')
      seen.clear()
    }
    if (key) seen.add(key)
    lines.push(line)
  }
  return lines.join('\n')
}

/** Adds `---` between a pasted manifest and the editor's text before and after it, where needed. */
function separateFromContext(text: string, { before, after }: PasteContext): string {
  const isBoundary = (line: string | undefined) => line === undefined || /^(---|\.\.\.)/.test(line)
  const last = before.split('\n').findLast((line) => line.trim() !== '')
  const next = after.split('\n').find((line) => line.trim() !== '')
  const atLineStart = before === '' || before.endsWith('\n')
  const head = !atLineStart || isBoundary(last) || isBoundary(text.trimStart()) ? '' : '---\n'
  const endsWithNewline = text.endsWith('\n')
  const tail = isBoundary(next) || !atLineStart ? '' : `${endsWithNewline ? '' : '\n'}---\n`
  return `${head}${text}${tail}`
}
