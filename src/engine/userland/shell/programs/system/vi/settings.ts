import { ViError, viGap } from './text-buffer'

/** The options of `:set`, under Vim's names. */
export const defaultSettings = {
  autoindent: false,
  expandtab: false,
  ignorecase: false,
  list: false,
  number: false,
  paste: false,
  readonly: false,
  shiftwidth: 8,
  softtabstop: 0,
  tabstop: 8,
}

export type ViSettings = typeof defaultSettings

const abbreviations = new Map<string, keyof ViSettings>([
  ['ai', 'autoindent'],
  ['et', 'expandtab'],
  ['ic', 'ignorecase'],
  ['nu', 'number'],
  ['ro', 'readonly'],
  ['sw', 'shiftwidth'],
  ['sts', 'softtabstop'],
  ['ts', 'tabstop'],
])

const widthMax = 100

/** Applies the words after `:set`, such as `et sw=2 nonu`. Throws at the end if any was rejected. */
export function setOptions(settings: ViSettings, words: string): void {
  const rejected = words.split(/\s+/).filter((word) => !setOption(settings, word))
  if (rejected.length > 0) throw new ViError(viGap(`:set ${rejected.join(' ')}`))
}

function setOption(settings: ViSettings, word: string): boolean {
  const [, no, typed = '', toggle, digits] = /^(no)?([a-z]+)(?:(!)|=(\d+))?$/.exec(word) ?? []
  const name = abbreviations.get(typed) ?? (typed as keyof ViSettings)
  const isNumber = digits !== undefined
  if (typeof settings[name] !== (isNumber ? 'number' : 'boolean')) return false
  const width = Number(digits)
  if (width > widthMax || (width === 0 && name === 'tabstop')) return false
  const isOn = toggle ? !settings[name] : !no
  Object.assign(settings, { [name]: isNumber ? width : isOn })
  return true
}

export function expandTabs(line: string, { tabstop }: ViSettings): string {
  return line
    .split('\t')
    .reduce((text, part) => text + ' '.repeat(tabstop - (text.length % tabstop)) + part)
}
