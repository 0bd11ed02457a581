// Docker's commands that name, list and transfer images.
import { registryPlace } from '../../../lab/commands/docker'
import { isPublished } from '../../../node/runtime/images/docker-images'
import { fullNameOf, parseImageName, repositoryOf } from '../../../node/runtime/images/image-name'
import type { Task } from '../../../sim/task'
import { globMatcher } from '../../../std/regex/glob'
import { CliFailure } from '../../cobra/failure'
import { danglingRepository } from './build'
import {
  checkReference,
  type DockerCall,
  daemonError,
  daemonOf,
  digestIn,
  operandsOf,
  printStatus,
  printTable,
  setTag,
} from './call'

const familiarName = (full: string) => full.replace(/^docker\.io\/(library\/)?/, '')
const isDangling = (full: string) => familiarName(full).startsWith(`${danglingRepository}:`)
const noSuchImage = (image: string) =>
  `${daemonError} No such image: ${familiarName(fullNameOf(image))}`

/** Returns the full names that a name, or the beginning of an image ID, refers to. */
function namesOf(call: DockerCall, reference: string): string[] {
  const { images } = daemonOf(call)
  if (images.has(fullNameOf(reference))) return [fullNameOf(reference)]
  const prefix = reference.replace(/^(sha256:)?/, 'sha256:')
  return [...images].flatMap(([name, one]) =>
    reference && digestIn(one).startsWith(prefix) ? name : [],
  )
}

// biome-ignore lint/correctness/useYield: a command is a task, and this one prints nothing.
export function* tag(call: DockerCall): Task<void> {
  const [reference = '', image = ''] = operandsOf(call, 'docker tag', 2)
  checkReference(image, `Error parsing reference: "${image}" is not a valid repository/tag: `)
  const { place } = daemonOf(call)
  const [source] = namesOf(call, reference)
  if (!source) throw new CliFailure(noSuchImage(reference))
  setTag(call, { image, places: [place], source: { image: source, place } })
  if (isDangling(source)) setTag(call, { image: source, places: [place] })
}

export function* push(call: DockerCall, image: string): Task<void> {
  checkReference(image)
  const { place, images } = daemonOf(call)
  const name = parseImageName(image)
  const repository = repositoryOf(name)
  const isQuiet = call.flags.is('quiet')
  if (!isQuiet) yield* call.process.print(`The push refers to repository [${repository}]\n`)
  const manifest = images.get(fullNameOf(image))
  if (!manifest)
    throw new CliFailure(
      `An image does not exist locally with the tag: ${familiarName(repository)}`,
    )
  const found = call.host.registries.resolvePublic(name)
  if (!found.ok && found.failure.kind === 'unreachable') throw new CliFailure(found.failure.why)
  if (isPublished(name, found))
    throw new CliFailure('denied: requested access to the resource is denied')
  setTag(call, { image, places: [registryPlace], source: { image, place } })
  const result = isQuiet ? fullNameOf(image) : `${name.tag}: digest: ${digestIn(manifest)}`
  yield* call.process.print(`${result}\n`)
}

export function* pull(call: DockerCall): Task<void> {
  const [image = ''] = operandsOf(call, 'docker pull', 1)
  checkReference(image)
  const { place, images } = daemonOf(call)
  const [name, full] = [parseImageName(image), fullNameOf(image)]
  const found = call.host.registries.resolve(name)
  if (!found.ok)
    throw new CliFailure(
      `${daemonError} failed to resolve reference "${full}": ${found.failure.why}`,
    )
  const isCurrent = images.get(full)?.id === found.manifest.id
  setTag(call, { image, places: [place], source: { image, place: registryPlace } })
  const progress = `${name.tag || name.digest}: Pulling from ${name.path}
Digest: ${digestIn(found.manifest)}
Status: ${isCurrent ? 'Image is up to date' : 'Downloaded newer image'} for ${familiarName(full)}\n`
  yield* call.process.print(`${call.flags.is('quiet') ? '' : progress}${full}\n`)
}

export function* remove(call: DockerCall): Task<number> {
  const { place } = daemonOf(call)
  let exitCode = 0
  for (const reference of operandsOf(call, 'docker rmi')) {
    const names = namesOf(call, reference)
    if (names.length !== 1 && !call.flags.is('force')) {
      const conflict = `${daemonError} conflict: unable to delete ${reference} (must be forced) - image is referenced in multiple repositories`
      yield* printStatus(call.process, names.length > 1 ? conflict : noSuchImage(reference))
      exitCode = 1
      continue
    }
    for (const image of names) {
      const digest = digestIn(daemonOf(call).images.get(image)!)
      setTag(call, { image, places: [place] })
      if (!isDangling(image)) yield* call.process.print(`Untagged: ${familiarName(image)}\n`)
      if (namesOf(call, digest).length === 0) yield* call.process.print(`Deleted: ${digest}\n`)
    }
  }
  return exitCode
}

/** The table has no column CREATED, because the catalogue has no dates. */
export function* list(call: DockerCall): Task<void> {
  const matches = globMatcher(call.flags.operands[0] ?? '*')
  const rows = [...daemonOf(call).images].reverse().flatMap(([full, manifest]) => {
    const name = parseImageName(full)
    const repository = familiarName(repositoryOf(name))
    if (!matches(repository) && !matches(familiarName(full))) return []
    const names = isDangling(full) ? ['<none>', '<none>'] : [repository, name.tag || '<none>']
    const size = `${Number((manifest.sizeBytes / 1e6).toPrecision(3))}MB`
    return [[...names, digestIn(manifest).slice(7, 19), size]]
  })
  const table = call.flags.is('quiet')
    ? rows.map((row) => row.slice(2, 3))
    : [['REPOSITORY', 'TAG', 'IMAGE ID', 'SIZE'], ...rows]
  yield* printTable(call.process, table)
}
