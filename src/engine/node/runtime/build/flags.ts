// The flags of Dockerfile instructions, and the variable syntax that the build lacks.
import type { Instruction } from '../../../lab/commands/dockerfile'
import { type Gap, ignoredGap, refusedGap } from '../../../std/gap'
import { splitFlags } from './words'

/** BuildKit's flags. Those in `silent`, matched with their values, are simulated or change nothing. */
const flagTables: { readonly [name: string]: { silent: RegExp; others?: RegExp } } = {
  ADD: { silent: /^(chown|chmod|link|unpack)=/, others: /^(checksum|exclude|keep-git-dir)$/ },
  COPY: { silent: /^(chown|chmod|from|link)=/, others: /^(exclude|parents)$/ },
  FROM: { silent: /^platform=(\$|linux\/amd64$)/, others: /^platform$/ },
  RUN: { silent: /^(mount=.*type=(cache|tmpfs)|network=)/, others: /^(device|mount|security)$/ },
}
/** Matches a reference with a modifier other than `:-` and `:+`, such as `${FILE%.txt}`. */
const otherModifier = /(?<!\\)\$\{\w+(?!:[-+])[-+?#%/:][^}]*\}/
const expandingInstruction = /^(ADD|ARG|COPY|ENV|EXPOSE|FROM|STOPSIGNAL|USER|VOLUME|WORKDIR)$/

/** Returns an instruction's gaps, or BuildKit's error for a flag that doesn't exist. */
export function instructionGaps({ name, text }: Instruction): readonly Gap[] | string {
  const modifier = expandingInstruction.test(name) && otherModifier.exec(text)?.[0]
  if (modifier) return [refusedGap('operand', modifier)]
  if (name === 'ONBUILD') return [ignoredGap('program', name)]
  const table = flagTables[name]
  const gaps: Gap[] = []
  for (const [flag, value] of table ? splitFlags(text).all : []) {
    if (table?.silent.test(`${flag}=${value}`)) continue
    if (!table?.others?.test(flag)) return `unknown flag: --${flag}`
    gaps.push(ignoredGap('option', `${name} --${flag}`))
  }
  return gaps
}
