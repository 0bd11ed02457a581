// `crictl images`, `inspecti`, `pull` and `rmi`, after cmd/crictl/image.go in
// kubernetes-sigs/cri-tools.
import type { Cri, ImageStatus } from '../../../node/runtime/cri'
import { parseImageName, repositoryOf } from '../../../node/runtime/images/image-name'
import { wait } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import { formatColumns } from '../programs/columns'
import {
  type CrictlCommand,
  containersOf,
  formatSize,
  hasTableOutput,
  printLines,
  printObject,
  requireOperands,
  truncateId,
} from './call'

const digestOf = ({ id }: ImageStatus): string => id.replace(/^.*@/, '')

const isPinned = ({ names }: ImageStatus): boolean => names.some((name) => name.includes('/pause:'))

/** Returns the image with a name, or with an ID that starts with `name`. */
function findImage(cri: Cri, name: string): ImageStatus {
  const prefix = `sha256:${name.replace(/^sha256:/, '')}`
  const found = cri.images().find((image) => digestOf(image).startsWith(prefix)) ?? cri.image(name)
  if (!found || name === '') throw new CliFailure(`no such image ${name}`)
  return found
}

const statusOf = (image: ImageStatus): object => ({
  id: digestOf(image),
  repoTags: image.names,
  repoDigests: [image.id],
  size: String(image.sizeBytes),
  pinned: isPinned(image),
})

const images: CrictlCommand = {
  rules: {
    short: 'f:o:qv',
    long: { digests: '', filter: 'f', 'no-trunc': '', output: 'o', quiet: 'q', verbose: 'v' },
    ignored: 'f v',
    usage: '[command options] [REPOSITORY[:TAG]]',
  },
  *run(call) {
    const { process, cri, options } = call
    const [filter = ''] = options.operands
    const selected = cri
      .images()
      .filter(({ names }) => names.some((name) => name.includes(filter)))
      .toSorted((a, b) => (`${a.names[0]}` < `${b.names[0]}` ? -1 : 1))
    if (!hasTableOutput(options))
      return yield* printObject(call, { images: selected.map(statusOf) })
    if (options.has('q')) return yield* printLines(call, selected.map(digestOf))
    const digestColumn = (text: string) => (options.has('digests') ? [text] : [])
    const rows = selected.flatMap((image) => {
      const id = options.has('no-trunc') ? digestOf(image) : truncateId(image.id)
      const size = formatSize(image.sizeBytes, 3)
      return image.names
        .map(parseImageName)
        .map((name) => [repositoryOf(name), name.tag || '<none>', ...digestColumn(id), id, size])
    })
    const titles = ['IMAGE', 'TAG', ...digestColumn('DIGEST'), 'IMAGE ID', 'SIZE']
    yield* process.print(formatColumns([titles, ...rows]))
  },
}

const inspecti: CrictlCommand = {
  rules: {
    short: 'o:q',
    long: { output: 'o', quiet: 'q', template: ':' },
    redundant: 'q',
    usage: '[command options] IMAGE-ID [IMAGE-ID...]',
  },
  *run(call) {
    for (const name of requireOperands(call)) {
      yield* printObject(call, { status: statusOf(findImage(call.cri, name)) })
    }
  },
}

const pull: CrictlCommand = {
  rules: {
    short: 'u:',
    long: { auth: ':', creds: ':', username: 'u' },
    ignored: 'auth creds u',
    usage: '[command options] NAME[:TAG|@DIGEST]',
  },
  *run({ process, cri, options }) {
    const [name] = options.operands
    if (!name) throw new CliFailure('image name cannot be empty')
    const pulled = yield* wait(cri.pullImage(name))
    if (!pulled.ok) throw new CliFailure(`pulling image: ${pulled.error}`)
    yield* process.print(`Image is up to date for ${digestOf(pulled.value)}\n`)
  },
}

const rmi: CrictlCommand = {
  rules: {
    short: 'aq',
    long: { all: 'a', prune: 'q' },
    usage: '[command options] IMAGE-ID [IMAGE-ID...]',
  },
  *run(call) {
    const { process, cri, options } = call
    const used = containersOf(cri).map(({ config }) => cri.image(config.image)?.id)
    const isUnused = (image: ImageStatus) => !used.includes(image.id) && !isPinned(image)
    const selected =
      options.has('a') || options.has('q')
        ? cri.images().filter((image) => !options.has('q') || isUnused(image))
        : requireOperands(call).map((name) => findImage(cri, name))
    for (const name of selected.flatMap(({ names }) => names)) {
      cri.removeImage(name)
      yield* process.print(`Deleted: ${name}\n`)
    }
  },
}

export const imageCommands = { images, inspecti, pull, rmi }
