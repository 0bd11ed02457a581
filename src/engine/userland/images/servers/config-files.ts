// Finds the configuration files of a database server, and the settings in them.
import type { UserFiles } from '../../files/file-system'
import { readText } from './data-files'
import type { ServerOption } from './option-support'

export interface ConfigFile {
  readonly path: string
  readonly text: string
}

/** Reads the files at `paths`. A directory stands for the files that it directly contains. */
export function readConfigFiles(files: UserFiles, paths: readonly string[]): readonly ConfigFile[] {
  return paths
    .flatMap((path) => {
      const listed = files.list(path)
      return listed.ok ? listed.value.map((name) => `${path}/${name}`) : path
    })
    .flatMap((path) => {
      const text = readText(files, path)
      return text ? { path, text } : []
    })
}

/** Returns the last value of a setting, whose name may have dashes. Undefined if it isn't given. */
export const lastValueOf = (settings: readonly ServerOption[], name: string): string | undefined =>
  settings.findLast(([given]) => given?.replace(/^--/, '').replaceAll('-', '_') === name)?.[1]

/** Parses lines of the form `name = value` or `name`, and skips comments and section headers. */
export function settingsIn(configFiles: readonly ConfigFile[]): readonly ServerOption[] {
  return configFiles
    .flatMap(({ text }) => text.split('\n'))
    .filter((line) => /^\s*[!a-z]/i.test(line))
    .map((line) => line.replace(/#.*/, '').match(/[^\s='"]+/g) ?? [])
}
