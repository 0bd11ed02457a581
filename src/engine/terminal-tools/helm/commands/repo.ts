import { bytesOf } from '../../../std/bytes'
import { defineUnreadFlags } from '../../cobra/flag-gaps'
import type { HelmCall, HelmCommand } from '../call'
import { HelmError } from '../chart/error'
import { inContext } from '../errors'
import { boolFlag, stringFlag } from '../flags'
import { formatTable, outputFlag, outputFormat, printOutput } from '../output'
import { addBuiltIn, builtInHint } from '../repository/built-in'
import { namesIn, readFile, writeFile } from '../repository/files'
import { checkScheme, getterFlags, resolveUrl } from '../repository/getter'
import {
  archiveName,
  type ChartVersion,
  indexDocument,
  indexEntry,
  parseIndex,
} from '../repository/index-file'
import {
  cachedIndexPath,
  downloadIndex,
  readRepositories,
  unreachable,
  updateComplete,
  updateIndexes,
  updateStarted,
  writeRepositories,
} from '../repository/repositories'
import { toJson, toYaml } from '../templates/values'

const add: HelmCommand = {
  name: 'add',
  short: 'add a repository, and download its index',
  usage: '[NAME] [URL]',
  examples: addBuiltIn,
  args: [2, 2],
  flags: [
    boolFlag('force-update', 'replace a repository of the same name'),
    ...getterFlags,
    ...defineUnreadFlags({ ignored: 'timeout= password-stdin allow-deprecated-repos' }),
  ],
  *run(call) {
    const [name = '', url = ''] = call.args
    const advice = 'please specify a different name'
    if (name.includes('/')) {
      throw new HelmError(`repository name (${name}) contains '/', ${advice} without '/'`)
    }
    const existing = readRepositories(call).find((other) => other.name === name)
    if (existing && !call.flags.is('force-update')) {
      if (existing.url !== url) {
        throw new HelmError(`repository name (${name}) already exists, ${advice}`)
      }
      yield* call.print(`"${name}" already exists with the same configuration, skipping\n`)
      return
    }
    checkScheme(url)
    yield* inContext(unreachable(url), downloadIndex(call, { name, url }))
    // Another shell may have changed the file during the download.
    const byName = new Map(readRepositories(call).map((other) => [other.name, other]))
    writeRepositories(call, [...byName.set(name, { name, url }).values()])
    yield* call.print(`"${name}" has been added to your repositories\n`)
  },
}

const list: HelmCommand = {
  name: 'list',
  aliases: ['ls'],
  short: 'list the added repositories',
  flags: [outputFlag, boolFlag('no-headers', "don't print the header")],
  *run(call) {
    const repositories = readRepositories(call).map(({ name, url }) => ({ name, url }))
    if (repositories.length === 0 && outputFormat(call) === 'table') {
      yield* call.printError(`no repositories to show\n${builtInHint}`)
      return
    }
    const header = call.flags.is('no-headers') ? [] : [['NAME', 'URL']]
    const rows = repositories.map(({ name, url }) => [name, url])
    yield* printOutput(call, repositories, formatTable([...header, ...rows]))
  },
}

const update: HelmCommand = {
  name: 'update',
  aliases: ['up'],
  short: 'download the indexes of the added repositories again',
  usage: '[REPO1 [REPO2 ...]]',
  args: [0],
  flags: defineUnreadFlags({ ignored: 'timeout=' }),
  *run(call) {
    const all = readRepositories(call)
    if (all.length === 0) {
      throw new HelmError(`no repositories found. You must add one before updating\n${builtInHint}`)
    }
    const unknown = call.args.find((arg) => !all.some(({ name }) => name === arg))
    if (unknown !== undefined) {
      throw new HelmError(`no repositories found matching '${unknown}'.  Nothing will be updated`)
    }
    const chosen = all.filter(({ name }) => call.args.length === 0 || call.args.includes(name))
    yield* call.print(updateStarted)
    const failed = yield* updateIndexes(call, chosen)
    if (failed.length > 0) {
      throw new HelmError(`failed to update the following repositories: [${failed.join(' ')}]`)
    }
    yield* call.print(updateComplete)
  },
}

const remove: HelmCommand = {
  name: 'remove',
  aliases: ['rm'],
  short: 'remove repositories',
  usage: '[REPO1 [REPO2 ...]]',
  args: [1],
  *run(call) {
    if (readRepositories(call).length === 0) throw new HelmError('no repositories configured')
    for (const name of call.args) {
      const all = readRepositories(call)
      const others = all.filter((other) => other.name !== name)
      if (others.length === all.length) throw new HelmError(`no repo named "${name}" found`)
      writeRepositories(call, others)
      call.env.files.remove(cachedIndexPath(call, name))
      yield* call.print(`"${name}" has been removed from your repositories\n`)
    }
  },
}

const index: HelmCommand = {
  name: 'index',
  short: 'write an index.yaml for the packaged charts in a directory',
  usage: '[DIR]',
  args: [1, 1],
  flags: [
    stringFlag('url', 'the URL at which the directory will be served'),
    stringFlag('merge', 'an index whose other entries are kept'),
    boolFlag('json', 'write JSON instead of YAML'),
  ],
  *run(call) {
    const { files } = call.env
    const directory = call.args[0] || '.'
    if (!files.exists(directory))
      throw new HelmError(`open ${directory}: no such file or directory`)
    const found = indexDirectory(call, directory)
    const names = new Set(found.map(archiveName))
    const merge = call.flags.text('merge')
    const earlier = files.exists(merge) ? parseIndex(readFile(files, merge)) : []
    const kept = earlier.filter((entry) => !names.has(archiveName(entry)))
    const document = indexDocument([...found, ...kept], call.env.now())
    const text = call.flags.is('json') ? toJson(document, '  ') : toYaml(document)
    writeFile(files, `${directory}/index.yaml`, bytesOf(text))
  },
}

/** Helm's `IndexDirectory`, which reads two levels and skips archives that are not charts. */
function indexDirectory({ env, flags }: HelmCall, directory: string): ChartVersion[] {
  const paths = namesIn(env.files, directory).flatMap((name) => [
    name,
    ...namesIn(env.files, `${directory}/${name}`).map((inner) => `${name}/${inner}`),
  ])
  return paths.flatMap((path) => {
    if (!path.endsWith('.tgz')) return []
    const url = flags.text('url') ? resolveUrl(flags.text('url'), path) : path
    try {
      return indexEntry(readFile(env.files, `${directory}/${path}`), url, env.now())
    } catch (error) {
      if (error instanceof HelmError) return []
      throw error
    }
  })
}

export const repo: HelmCommand = {
  name: 'repo',
  short: 'add, list, update, remove or index chart repositories',
  examples: addBuiltIn,
  commands: [add, list, update, remove, index],
}
