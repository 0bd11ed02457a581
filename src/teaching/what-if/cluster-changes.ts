// Finds the inputs of a run that can make a report out of date. An unknown input counts as a change.
import type { RunInput } from '#engine/lab/runs/run'

/** The lab commands for the clock, the visitors, the browser and the files on the user's computer. */
const harmlessCommands: ReadonlySet<string> = new Set([
  'speed',
  'startTraffic',
  'stopTraffic',
  'request',
  'openPage',
  'pressBrowser',
  'writeFile',
  'writeDirectory',
  'closeShell',
])

const readingProgram =
  /^(cat|cd|clear|diff|echo|grep|head|help|history|jq|less|ls|pwd|tail|wc|which)( |$)/
const readingKubectl =
  /^(kubectl|k)( -n \S+)? (api-resources|cluster-info|describe|diff|events|explain|get|logs|top|version)( |$)/
const readingHelm = /^helm (get|history|list|ls|search|show|status|template)( |$)/

export function changesCluster(input: RunInput): boolean {
  if ('request' in input) return true
  if ('command' in input) {
    const { command } = input
    return command.type === 'typeLine'
      ? !onlyReads(command.line)
      : !harmlessCommands.has(command.type)
  }
  // A shell on the user's computer has no command, and does nothing until it receives a line.
  if ('open' in input) return !input.open.query?.shell && !onlyReads(input.open.command?.join(' '))
  const { said } = input
  if (said.type !== 'bytes') return said.type !== 'resize'
  // The terminal sends whole lines, except to a program that reads single keys.
  return !said.bytes.endsWith('\r') || !onlyReads(said.bytes)
}

/** Whether each command of a line is known to write nothing, also in a container or on a machine. */
function onlyReads(line: string | undefined): boolean {
  if (line === undefined || /[>`]|[$<]\(/.test(line)) return false
  return line
    .split(/[|&;\r\n]/)
    .map((command) => command.trim())
    .filter((command) => command !== '')
    .every((command) =>
      [readingProgram, readingKubectl, readingHelm].some((one) => one.test(command)),
    )
}
