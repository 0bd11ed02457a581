import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { sourceFilesAt } from '../../../testing/rules/option-reads'
import { optionNames, type UnreadOptions } from '../../api/machinery/not-simulated'
import data from './interface/data/commands.json'
import { globalFlags, interfaceOf } from './interface/interface'
import { unreadFlags, unreadGlobalFlags } from './unsimulated-flags'

const sources = new Map(
  sourceFilesAt('engine/terminal-tools/kubectl').map((file) => [
    file,
    fs.readFileSync(file, 'utf8'),
  ]),
)
/** The flags whose names the code builds from parts, or finds before parsing. */
const computedNames = /^(bound-object-|docker-|remove-extra-|kuberc$)/

/** Returns the code of the files and of all that they import from kubectl's directory. */
function codeFrom(roots: readonly string[]): string {
  const files = new Set(roots)
  for (const file of files) {
    for (const [, name] of sources.get(file)?.matchAll(/^(?!import type ).* from '(\..*)'$/gm) ??
      [])
      files.add(path.posix.join(file, '..', `${name}.ts`))
  }
  return [...files].map((file) => sources.get(file) ?? '').join('\n')
}

/** Returns the files that define a command. A subcommand's file may have only its last name. */
function filesOf(command: string): readonly string[] {
  const [group] = command.split(' ')
  const files = [...sources.keys()].filter((file) => file.includes('/commands/'))
  const named = files.filter((file) => sources.get(file)?.includes(`interfaceOf('${command}')`))
  return named.length > 0 && group !== 'create'
    ? named
    : files.filter((file) => file.includes(`/commands/${group}`))
}

function unaccounted(names: readonly string[], code: string, unread: UnreadOptions = {}): string[] {
  const listed = optionNames(Object.values(unread).join(' '))
  const isRead = (name: string) => code.includes(`'${name}'`) || computedNames.test(name)
  return [
    ...names.filter((name) => !isRead(name) && !listed.includes(name)),
    ...listed.filter((name) => !names.includes(name)).map((name) => `unknown ${name}`),
  ]
}

it('every flag of every command is either read or listed as unread', () => {
  const found = Object.keys(data.commands).flatMap((command) => {
    const names = (interfaceOf(command).flags ?? []).map(({ name }) => name)
    const code = codeFrom(filesOf(command))
    return unaccounted(names, code, unreadFlags[command]).map((name) => `${command}: ${name}`)
  })
  expect(found).toEqual([])
})

it('every global flag is either read or listed as unread', () => {
  const code = [...sources].flatMap(([file, text]) => (file.includes('/commands/') ? [] : text))
  const names = globalFlags.map(({ name }) => name)
  expect(unaccounted(names, code.join('\n'), unreadGlobalFlags)).toEqual([])
})
