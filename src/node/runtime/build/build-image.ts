import type { DockerBuild } from '../../../lab/commands/docker'
import {
  type DockerfileError,
  type Instruction,
  parseDockerfile,
} from '../../../lab/commands/dockerfile'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../std/bytes'
import { treeOf } from '../../../userland/files/build'
import { FileSystem } from '../../../userland/files/file-system'
import { type Directory, type FileNode, newDirectory, newFile } from '../../../userland/files/node'
import { FileTree } from '../../../userland/files/tree'
import { scratch } from '../../../userland/images/bases/base'
import { type Image, isPartial } from '../../../userland/images/image'
import { argvOf } from '../command'
import type { ImageResolution } from '../images/registry'
import { resolveCommand } from '../launch'
import { findProgram } from '../programs'
import { emptyConfig } from './build-computer'
import { type CopySource, copyInto } from './copy'
import { instructions } from './instructions'
import { executeRun } from './run'
import { type BuildNote, BuildStage } from './stage'
import { expandVariables, parseExecForm, splitDockerfileWords, splitFlags } from './words'

export interface BuildRequest {
  readonly dockerfile: string
  /** The build context: the contents of the files next to the Dockerfile, by name. */
  readonly files: { readonly [name: string]: string }
  /** Undefined unless `docker build` runs the build. Its context replaces `files`. */
  readonly docker?: DockerBuild | undefined
  /** Resolves an image name in FROM or `COPY --from`. */
  readonly resolve: (image: string) => ImageResolution
}

export type BuildResult =
  | {
      readonly ok: true
      readonly image: Image
      readonly addedBytes: number
      readonly notes: readonly BuildNote[]
      readonly copied: readonly string[]
    }
  | { readonly ok: false; readonly fault: DockerfileError }

const emptyImage: Image = {
  repository: 'scratch',
  sizeBytes: 0,
  entrypoint: [],
  cmd: [],
  files: scratch.files,
  base: scratch.name,
}

/** Builds an image from a Dockerfile on the calling process's machine, like `docker build`. */
export function* buildImage(env: ProcessEnv, request: BuildRequest): Task<BuildResult> {
  const parsed = parseDockerfile(request.dockerfile)
  if (!parsed.ok) return parsed
  const build = new Build(env, request)
  for (const instruction of parsed.instructions) {
    if (instruction.name === 'FROM' && build.isAtTarget) break
    let text: string | undefined
    try {
      text = yield* build.execute(instruction)
    } catch (error) {
      text = env.reportProgramError('the build', error)
    }
    if (text !== undefined) return { ok: false, fault: { line: instruction.line, text } }
  }
  return build.finish(parsed.instructions.at(-1)?.line ?? 1)
}

class Build {
  readonly #env: ProcessEnv
  readonly #request: BuildRequest
  readonly #stages: BuildStage[] = []
  readonly #notes: BuildNote[] = []
  /** The values of the ARG instructions before the first FROM. */
  readonly #arguments = new Map<string, string>()
  readonly #buildArgs: ReadonlyMap<string, string>
  readonly #copied: string[] = []

  constructor(env: ProcessEnv, request: BuildRequest) {
    this.#env = env
    this.#request = request
    this.#buildArgs = new Map(request.docker?.buildArgs.map((arg) => [arg.name, textOf(arg.value)]))
  }

  /** Whether the stage that `--target` names has begun. */
  get isAtTarget(): boolean {
    const target = this.#request.docker?.target
    return target !== undefined && this.#stageNamed(target) !== undefined
  }

  /** Executes one Dockerfile instruction. Returns an error message, or undefined on success. */
  *execute(instruction: Instruction): Task<string | undefined> {
    const { name, line, text } = instruction
    if (name === 'FROM') return this.#from(text)
    const stage = this.#stages.at(-1)
    if (!stage) {
      const [, argument = '', value = ''] = /^([^=\s]+)(?:=(.*))?$/.exec(text) ?? []
      const defaultValue = splitDockerfileWords(value, this.#arguments).join(' ')
      this.#arguments.set(argument, this.#buildArgs.get(argument) ?? defaultValue)
      return undefined
    }
    if (name === 'COPY' || name === 'ADD') return this.#copy(stage, instruction)
    if (name !== 'RUN') return instructions[name]?.(stage, instruction, this.#notes)
    const failure = yield* executeRun(this.#env, stage, instruction)
    if (failure === undefined || stage.unknownTools.size === 0) return failure
    const tools = [...stage.unknownTools].join(', ')
    this.#notes.push({
      line,
      text: `RUN failed, maybe because ${tools} isn't simulated: ${failure}`,
    })
    return undefined
  }

  #from(text: string): string | undefined {
    const { rest } = splitFlags(text)
    const [, reference = '', name] = /^(\S+)(?:\s+as\s+(\S+))?$/i.exec(rest) ?? []
    const image = expandVariables(reference, this.#arguments)
    if (image === '') return 'FROM needs one image, like FROM alpine AS build.'
    const parent = this.#stageNamed(image)
    const base = parent?.image ?? this.#baseNamed(image)
    if (typeof base === 'string') return base
    const stage = new BuildStage(name, base, this.#arguments)
    for (const tool of parent?.unknownTools ?? []) stage.unknownTools.add(tool)
    stage.buildArgs = this.#buildArgs
    stage.addedBytes = parent?.addedBytes ?? 0
    this.#stages.push(stage)
    return undefined
  }

  #stageNamed(name: string): BuildStage | undefined {
    const named = this.#stages.find((stage) => stage.name?.toLowerCase() === name.toLowerCase())
    return named ?? (/^\d+$/.test(name) ? this.#stages[Number(name)] : undefined)
  }

  #baseNamed(name: string): Image | string {
    if (name === 'scratch') return emptyImage
    const found = this.#request.resolve(name)
    if (found.ok) return found.manifest.image
    return `No registry has the image ${name}. Check its name and tag, or build it first.`
  }

  #copy(stage: BuildStage, instruction: Instruction): string | undefined {
    const { name, text, documents } = instruction
    const { flags, rest } = splitFlags(text)
    const words = [...(parseExecForm(rest) ?? splitDockerfileWords(rest, stage.variables))]
    const target = words.pop()
    if (target === undefined || words.length === 0) {
      return `${name} needs a source and a target, like ${name} index.html /app/.`
    }
    const url = words.find((word) => /^(https?|git|ssh):/.test(word))
    if (url) return `${name} can't download ${url} here. Open the file in a tab and copy that.`
    const from = flags.get('from')
    const source =
      from === undefined ? this.#contextSource(stage, documents) : this.#imageNamed(from)
    if (typeof source === 'string') return source
    const owner = flags.has('chown') ? stage.user(flags.get('chown')) : undefined
    if (typeof owner === 'string') return `${name} --chown: ${owner}.`
    const mode = flags.has('chmod') ? Number.parseInt(flags.get('chmod') ?? '', 8) : undefined
    if (Number.isNaN(mode)) return `${name} --chmod needs an octal mode, like --chmod=755.`
    const { missing, assumed } = copyInto(stage, source, {
      sources: words.map((word) => word.replace(/^<<-?["']?([\w.]+)["']?$/, '$1')),
      target,
      owner: owner?.user,
      mode,
      now: this.#env.clock.wall(),
    })
    if (assumed.length > 0 && 'unknownTools' in source) {
      const tools = [...(source.unknownTools ?? [])].join(', ')
      const note = `${assumed.join(', ')} is only assumed, because ${tools} isn't simulated.`
      this.#notes.push({ line: instruction.line, text: note })
    }
    if (from === undefined) this.#copied.push(...words)
    if (missing.length === 0) return undefined
    const names = missing.join(', ')
    if (from === undefined && this.#request.docker)
      return `${name} can't find ${names} in the build context. Check the path and .dockerignore.`
    return from === undefined
      ? `${name} can't find ${names}. Open each file in a tab with that name.`
      : `${name} can't find ${names} in ${from}. Check the path.`
  }

  /**
   * Returns the source of a COPY without `--from`: its here-documents if it has any, and otherwise
   * the build context.
   */
  #contextSource(stage: BuildStage, documents: Instruction['documents']): CopySource {
    const { docker } = this.#request
    if (docker && documents.length === 0) {
      const nodes = docker.context.map(({ path, mode, content }) => [
        path,
        content === undefined ? newDirectory({ mode }) : newFile(content, { mode }),
      ])
      return { files: treeOf(Object.fromEntries(nodes)) }
    }
    const inline: [string, string][] = documents.map(({ name, text, isRaw }) => [
      name,
      isRaw ? text : expandVariables(text, stage.variables),
    ])
    const all = documents.length > 0 ? inline : Object.entries(this.#request.files)
    const files: [string, FileNode][] = all.map(([name, text]) => [name, fileOf(text)])
    return { files: treeOf(Object.fromEntries(files)), isFlat: true }
  }

  #imageNamed(name: string): CopySource | string {
    const stage = this.#stageNamed(name)
    if (stage) return { files: stage.image.files(), unknownTools: stage.unknownTools }
    const image = this.#baseNamed(name)
    return typeof image === 'string' ? image : { files: image.files() }
  }

  finish(line: number): BuildResult {
    const stage = this.#stages.at(-1)
    if (!stage) return { ok: false, fault: { line: 1, text: 'A Dockerfile begins with FROM.' } }
    const target = this.#request.docker?.target
    if (target && !this.isAtTarget)
      return { ok: false, fault: { line, text: `target stage "${target}" could not be found` } }
    const isGuess = stage.image.guess === true || stage.unknownTools.size > 0
    const image: Image = { ...stage.image, built: true, ...(isGuess ? { guess: true } : {}) }
    const { addedBytes } = stage
    const startError = checkStart(image)
    if (startError)
      this.#notes.push({ line, text: `A container of this image can't start: ${startError}` })
    return { ok: true, image, addedBytes, notes: this.#notes, copied: this.#copied }
  }
}

/**
 * Creates a file of the build context. Files from the editor have no mode, so those with a shebang
 * are made executable.
 */
function fileOf(text: string): FileNode {
  return newFile(bytesOf(text), { mode: text.startsWith('#!') ? 0o755 : 0o644 })
}

/**
 * Returns the runtime's error for starting the image's default command. Undefined if it can start.
 */
function checkStart(image: Image): string | undefined {
  const args = argvOf(image, emptyConfig)
  if (args.length === 0) return 'it has neither CMD nor ENTRYPOINT.'
  if (isPartial(image)) return undefined
  const files = new FileSystem(
    [{ at: '', tree: new FileTree(image.files() as Directory) }],
    () => 0,
  )
  const computer = { program: (name: string) => findProgram(image, name), files }
  const user = { uid: 0, gid: 0 }
  const context = {
    computer,
    image,
    config: emptyConfig,
    user,
    workingDir: image.workingDir ?? '/',
  }
  const launch = resolveCommand(context, unwrapShellForm(args))
  return launch.ok ? undefined : `${launch.why}.`
}

const shellBuiltins =
  /^(\.|:|\[|case|cd|echo|eval|exec|export|false|for|if|printf|read|set|source|test|trap|true|ulimit|umask|until|while)$/

/**
 * Unwraps a simple shell-form command: `sh -c "gunicorn app:app"` becomes `gunicorn app:app`. A
 * script that starts with anything but a program name is returned unchanged, so only the shell is
 * checked.
 */
function unwrapShellForm(args: readonly string[]): readonly string[] {
  const [, flag, text = ''] = args
  const words = text.trim().split(/\s+/)
  const isPlain = flag === '-c' && /^[\w./-]+$/.test(words[0] ?? '')
  return isPlain && !shellBuiltins.test(words[0] ?? '') ? words : args
}
