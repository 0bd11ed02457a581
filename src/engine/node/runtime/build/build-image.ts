import type { DockerBuild } from '../../../lab/commands/docker'
import {
  type DockerfileError,
  type Instruction,
  parseDockerfile,
} from '../../../lab/commands/dockerfile'
import { recordComponentGap } from '../../../sim/notices'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf, textOf } from '../../../std/bytes'
import { type Gap, guessedGap, ignoredGap } from '../../../std/gap'
import { treeOf } from '../../../userland/files/build'
import { FileSystem } from '../../../userland/files/file-system'
import { type Directory, type FileNode, newDirectory, newFile } from '../../../userland/files/node'
import { FileTree } from '../../../userland/files/tree'
import { scratch } from '../../../userland/images/bases/base'
import { type Image, isPartial, standInGap } from '../../../userland/images/image'
import { guess } from '../../../userland/images/stand-ins/guess'
import { parseMode } from '../../../userland/shell/programs/files/mode'
import { argvOf } from '../command'
import type { ImageResolution } from '../images/registry'
import { resolveCommand } from '../launch'
import { findProgram } from '../programs'
import { emptyConfig } from './build-computer'
import { type CopySource, copyInto } from './copy'
import { instructionGaps } from './flags'
import { instructions, parseArguments } from './instructions'
import { type BuildStagePlan, findStage, neededStages, planStages } from './plan'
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
      /** The paths and patterns that COPY and ADD read from the context. */
      readonly copied: readonly string[]
      /** The instructions that ran, their arguments' values and their images' IDs, as JSON data. */
      readonly inputs: readonly unknown[]
      /** The RUN instructions whose downloads or tools were taken as done. */
      readonly skipped: readonly BuildNote[]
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
  const globals = globalArguments(parsed.instructions, request)
  const stages = planStages(parsed.instructions, globals)
  const lastLine = parsed.instructions.at(-1)?.line ?? 1
  const name = request.docker?.target
  const target = name ? findStage(stages, name) : stages.at(-1)
  if (!target)
    return {
      ok: false,
      fault: { line: lastLine, text: `target stage "${name}" could not be found` },
    }
  const build = new Build(env, request, { stages, globals })
  for (const stage of neededStages(stages, target)) {
    for (const instruction of stage.instructions) {
      let text: string | undefined
      try {
        text = yield* build.execute(stage, instruction)
      } catch (error) {
        text = env.reportProgramError('the build', error)
      }
      if (text !== undefined) return { ok: false, fault: { line: instruction.line, text } }
    }
  }
  return build.finish(target, lastLine)
}

const buildArgsOf = ({ docker }: BuildRequest): ReadonlyMap<string, string> =>
  new Map(docker?.buildArgs.map((arg) => [arg.name, textOf(arg.value)]))

/** Returns BuildKit's platform arguments, and those of the ARG instructions before the first FROM. */
function globalArguments(
  all: readonly Instruction[],
  request: BuildRequest,
): ReadonlyMap<string, string> {
  const platform = Object.entries({ PLATFORM: 'linux/amd64', OS: 'linux', ARCH: 'amd64' })
  const values = new Map(
    ['BUILD', 'TARGET'].flatMap((side) => platform.map(([name, value]) => [side + name, value])),
  )
  for (const { name, text } of all) {
    if (name !== 'ARG') break
    for (const [argument, value] of parseArguments(text, values))
      values.set(
        argument,
        buildArgsOf(request).get(argument) ?? value ?? values.get(argument) ?? '',
      )
  }
  return values
}

interface BuildPlan {
  readonly stages: readonly BuildStagePlan[]
  readonly globals: ReadonlyMap<string, string>
}

class Build {
  readonly #env: ProcessEnv
  readonly #request: BuildRequest
  readonly #plan: BuildPlan
  readonly #stages = new Map<BuildStagePlan | undefined, BuildStage>()
  readonly #notes: BuildNote[] = []
  readonly #copied: string[] = []
  readonly #inputs: unknown[] = []

  constructor(env: ProcessEnv, request: BuildRequest, plan: BuildPlan) {
    this.#env = env
    this.#request = request
    this.#plan = plan
  }

  /** Executes one Dockerfile instruction. Returns an error message, or undefined on success. */
  *execute(plan: BuildStagePlan, instruction: Instruction): Task<string | undefined> {
    const { name, text, documents } = instruction
    this.#inputs.push(name, text, documents, [...(this.#stages.get(plan)?.arguments ?? [])])
    const gaps = instructionGaps(instruction)
    if (typeof gaps === 'string') return gaps
    for (const gap of gaps) {
      if (gap.handling === 'refused') return recordComponentGap(this.#env, gap)
      this.#note(instruction, gap)
      if (name === 'RUN') this.#stages.get(plan)?.unknownTools.add(gap.name)
    }
    const failure = yield* this.#apply(plan, instruction)
    // What was ignored, such as `--parents`, may be what the instruction needed.
    for (const gap of failure === undefined ? [] : gaps)
      recordComponentGap(this.#env, { ...gap, handling: 'refused' })
    return failure === undefined
      ? undefined
      : [failure, ...gaps.map(({ notice }) => notice)].join(' ')
  }

  *#apply(plan: BuildStagePlan, instruction: Instruction): Task<string | undefined> {
    const { name } = instruction
    const stage = this.#stages.get(plan)
    if (!stage) return this.#from(plan)
    if (name === 'COPY' || name === 'ADD') return this.#copy(stage, instruction)
    if (name !== 'RUN') return instructions[name]?.(stage, instruction, this.#notes)
    const failure = yield* executeRun(this.#env, stage, instruction)
    if (failure === undefined || stage.unknownTools.size === 0) return failure
    // An ignored mount explains the failure, and has its note already.
    if (instructionGaps(instruction).length > 0) return undefined
    const tools = [...stage.unknownTools].join(', ')
    const gap = guessedGap('program', 'RUN', `${tools} isn't simulated, and then ${failure}`)
    this.#note(instruction, gap)
    return undefined
  }

  #note({ line }: Instruction, gap: Gap): void {
    this.#notes.push({ line, text: recordComponentGap(this.#env, gap) })
  }

  #from(plan: BuildStagePlan): string | undefined {
    if (plan.base === '') return 'FROM needs one image, like FROM alpine AS build.'
    this.#inputs.push(plan.base)
    const parent = this.#stageNamed(plan.base)
    const base = parent?.image ?? this.#baseNamed(plan.base)
    if (typeof base === 'string') return base
    if (base.guess && !base.built && !parent) recordComponentGap(this.#env, standInGap(plan.base))
    const stage = new BuildStage(base, this.#plan.globals, buildArgsOf(this.#request))
    if (parent) stage.inherit(parent)
    else if (base !== emptyImage && isPartial(base)) stage.unknownTools.add(plan.base)
    this.#stages.set(plan, stage)
    return undefined
  }

  #stageNamed(name: string): BuildStage | undefined {
    return this.#stages.get(findStage(this.#plan.stages, name))
  }

  #baseNamed(name: string): Image | string {
    if (name === 'scratch') return emptyImage
    const found = this.#request.resolve(name)
    if (!found.ok)
      return `The registry has no image ${name}. Check its name and tag, or build it first.`
    this.#inputs.push(found.manifest.id)
    return found.manifest.image
  }

  #copy(stage: BuildStage, instruction: Instruction): string | undefined {
    const { name, text, documents } = instruction
    const { flags, rest } = splitFlags(text)
    const expand = (word = '') => expandVariables(word, stage.variables)
    const words = parseExecForm(rest)?.map(expand) ?? splitDockerfileWords(rest, stage.variables)
    const target = words.pop()
    if (target === undefined || words.length === 0) {
      return `${name} needs a source and a target, like ${name} index.html /app/.`
    }
    const url = words.find((word) => /^((https?|git|ssh):|git@)/.test(word))
    if (url && name === 'COPY') return "source can't be a URL for COPY"
    const from = flags.get('from')
    const found =
      from === undefined ? this.#contextSource(stage, documents) : this.#imageNamed(from)
    if (typeof found === 'string') return found
    // A Java archive is compiled before the build, which the user can't do here.
    const isArchive = from === undefined && words.every((word) => /\.[jw]ar$/.test(word))
    const maker = url ? 'its download' : isArchive && 'its compilation'
    const source = maker ? { ...found, unknownTools: new Set([maker]) } : found
    const flag = (key: string) =>
      splitDockerfileWords(flags.get(key) ?? '', stage.variables).join('')
    // A user ID without a group is also the group ID.
    const chown = flag('chown').replace(/^\d+$/, '$&:$&')
    const owner = chown ? stage.user(stage.knownUser(chown)) : undefined
    if (typeof owner === 'string') return `${name} --chown: ${owner}.`
    const mode = flag('chmod') ? parseMode(flag('chmod'), 0) : undefined
    if (flag('chmod') && !mode)
      return `${name} --chmod needs a mode, like --chmod=755 or --chmod=+x.`
    const unpacks = name === 'ADD' && flag('unpack') !== 'false'
    const packed = unpacks && words.find((word) => /\.(tar\.(bz2|xz|zst)|tbz2?|txz)$/.test(word))
    if (packed)
      this.#note(
        instruction,
        ignoredGap(
          'operand',
          packed,
          `Kubarium doesn't simulate this compression, so ${packed} stays packed.`,
        ),
      )
    const { missing, assumed } = copyInto(stage, source, {
      sources: words.map((word) => word.replace(/^<<-?["']?([\w.]+)["']?$/, '$1')),
      target,
      owner: owner?.user,
      mode,
      unpacks,
      now: this.#env.clock.wall(),
    })
    if (assumed.length > 0 && 'unknownTools' in source) {
      const tools = [...(source.unknownTools ?? [])].join(', ')
      const paths = assumed.join(', ')
      this.#note(
        instruction,
        guessedGap('operand', paths, `${paths} is only assumed, because ${tools} isn't simulated.`),
      )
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
    if (typeof image === 'string') return image
    return { files: image.files(), ...(isPartial(image) && { unknownTools: new Set([name]) }) }
  }

  finish(target: BuildStagePlan, line: number): BuildResult {
    const stage = this.#stages.get(target) as BuildStage
    const isGuess = stage.image.guess === true || stage.unknownTools.size > 0
    const image: Image = { ...stage.image, built: true, ...(isGuess ? { guess: true } : {}) }
    const { addedBytes } = stage
    const startError = checkStart(image)
    if (startError)
      this.#notes.push({ line, text: `A container of this image can't start: ${startError}` })
    const skipped = [...this.#stages.values()].flatMap((one) => one.skipped)
    const report = { notes: this.#notes, copied: this.#copied, inputs: this.#inputs, skipped }
    return { ok: true, image, addedBytes, ...report }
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
  const computer = { program: (name: string) => findProgram(image, name) ?? guess, files }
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
  const [shell = '', flag, text = ''] = args
  const words = text.trim().split(/\s+/)
  const isPlain = shell.endsWith('sh') && flag === '-c' && /^[\w./-]+$/.test(words[0] ?? '')
  return isPlain && !shellBuiltins.test(words[0] ?? '') ? words : args
}
