import type { Instruction } from '../../../lab/commands/dockerfile'
import { FileSystem } from '../../../userland/files/file-system'
import { makePath } from '../../../userland/files/make-path'
import { FileTree } from '../../../userland/files/tree'
import { root } from '../../../userland/files/user'
import { absolute } from '../../../userland/files/walk'
import type { BuildNote, BuildStage } from './stage'
import { expandVariables, parseExecForm, splitDockerfileWords } from './words'

/**
 * Applies one Dockerfile instruction to a build stage. Returns an error message, or undefined on
 * success.
 */
type InstructionHandler = (
  stage: BuildStage,
  instruction: Instruction,
  notes: BuildNote[],
) => string | undefined

/**
 * Returns the arguments of a CMD or ENTRYPOINT. Anything but a JSON array is the shell form, and
 * runs in the stage's shell.
 */
function parseCommand(stage: BuildStage, { line, name, text }: Instruction, notes: BuildNote[]) {
  const list = parseExecForm(text)
  if (!list && text.startsWith('[')) {
    const why = "isn't a JSON list, so a shell runs it as it stands. Use double quotes."
    notes.push({ line, text: `${name} ${why}` })
  }
  return list ?? [...stage.shell, text]
}

/**
 * Parses the arguments of ENV: any number of `NAME=value`, or the legacy `NAME value`. Undefined if
 * a name is missing.
 */
function parseEnvPairs(
  text: string,
  variables: ReadonlyMap<string, string>,
): [string, string][] | undefined {
  const legacy = /^([A-Za-z_][\w.-]*)\s+([^=][\s\S]*)$/.exec(text)
  if (legacy && !/^\S+=/.test(text))
    return [[legacy[1] as string, expandVariables(legacy[2] as string, variables)]]
  const pairs = splitDockerfileWords(text, variables).map((word): [string, string] => {
    const sign = word.indexOf('=')
    return [word.slice(0, Math.max(0, sign)), word.slice(sign + 1)]
  })
  return pairs.every(([name]) => name !== '') ? pairs : undefined
}

/** Parses the arguments of ARG into names, each with its default. That is undefined if it has none. */
export const parseArguments = (text: string, variables: ReadonlyMap<string, string>) =>
  splitDockerfileWords(text, variables).map((word) => {
    const [name = '', value] = word.split(/=(.*)/s)
    return [name, value] as const
  })

const ignoreInstruction =
  (reason: string): InstructionHandler =>
  (_, { line, name }, notes) => {
    notes.push({ line, text: `${name} has no effect here. ${reason}`.trim() })
    return undefined
  }

/** The handlers of all Dockerfile instructions except FROM, RUN, COPY, ADD and ONBUILD. */
export const instructions: { readonly [name: string]: InstructionHandler } = {
  ARG(stage, { text }) {
    for (const [name, value] of parseArguments(text, stage.variables)) {
      const given = stage.buildArgs.get(name) ?? value ?? stage.globalArguments.get(name)
      stage.arguments.set(name, given ?? stage.arguments.get(name) ?? '')
    }
    return undefined
  },
  CMD(stage, instruction, notes) {
    stage.update({ cmd: parseCommand(stage, instruction, notes) })
    stage.hasCommand = true
    return undefined
  },
  ENTRYPOINT(stage, instruction, notes) {
    const entrypoint = parseCommand(stage, instruction, notes)
    // ENTRYPOINT clears an inherited CMD, because that held arguments for the base image's
    // entrypoint.
    stage.update({ entrypoint, cmd: stage.hasCommand ? stage.image.cmd : [] })
    return undefined
  },
  ENV(stage, { text }) {
    const pairs = parseEnvPairs(text, stage.variables)
    if (!pairs) return 'ENV needs a name and a value, like ENV PORT=8080.'
    stage.update({ variables: { ...stage.image.variables, ...Object.fromEntries(pairs) } })
    return undefined
  },
  EXPOSE(stage, { text }) {
    // For a port range, this keeps only the first and the last port.
    const ports = splitDockerfileWords(text, stage.variables)
      .flatMap((word) => word.replace(/^.*:|\/(tcp|udp|sctp)$/gi, '').match(/[^-]+/g) ?? [])
      .map(Number)
    const isValid = ports.every((port) => Number.isInteger(port) && port > 0 && port < 65_536)
    if (!isValid) return 'EXPOSE needs port numbers, like EXPOSE 8080.'
    stage.update({ ports: [...new Set([...(stage.image.ports ?? []), ...ports])] })
    return undefined
  },
  HEALTHCHECK: ignoreInstruction('Kubernetes ignores it. Use probes in the pod.'),
  LABEL: ignoreInstruction(''),
  MAINTAINER: ignoreInstruction(''),
  SHELL(stage, { text }) {
    const list = parseExecForm(text)
    if (!list?.length) return 'SHELL needs a JSON list, like SHELL ["/bin/bash", "-c"].'
    stage.shell = list
    return undefined
  },
  STOPSIGNAL(stage, { text }) {
    stage.update({ stopSignal: expandVariables(text, stage.variables) })
    return undefined
  },
  USER(stage, { text }) {
    stage.update({ user: stage.knownUser(expandVariables(text, stage.variables)) })
    return undefined
  },
  VOLUME(stage, { text }) {
    const volumes = parseExecForm(text) ?? splitDockerfileWords(text, stage.variables)
    stage.update({ volumes: [...(stage.image.volumes ?? []), ...volumes] })
    return undefined
  },
  WORKDIR(stage, { text }) {
    const [path = '/'] = splitDockerfileWords(text, stage.variables)
    const tree = new FileTree(stage.image.files())
    const files = new FileSystem([{ at: '', tree }], () => 0).for(root)
    const workingDir =
      makePath(files, absolute(stage.workingDir === '/' ? '' : stage.workingDir, path)) || '/'
    stage.setFiles(tree.root, 0)
    stage.update({ workingDir })
    return undefined
  },
}
