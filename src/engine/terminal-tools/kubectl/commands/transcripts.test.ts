import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'

/**
 * The directory of transcripts from upstream kubectl v1.36. Each step is `$ COMMAND`, its stdout,
 * its stderr with `! ` before each line, and `= CODE` if the exit code is not 0.
 */
const transcriptDirectory = new URL('./testdata/', import.meta.url)

interface Step {
  readonly line: string
  readonly expected: string
}

function parseTranscript(text: string): readonly Step[] {
  return text
    .split(/^\$ /m)
    .slice(1)
    .map((part) => {
      const end = part.indexOf('\n')
      return { line: part.slice(0, end), expected: part.slice(end + 1) }
    })
}

for (const file of readdirSync(transcriptDirectory)) {
  test(`${file}: output matches upstream kubectl`, () => {
    const lab = scenario({ workers: 2 })
    lab.boot()
    const { type } = workstationAt(lab)
    for (const { line, expected } of parseTranscript(
      readFileSync(new URL(file, transcriptDirectory), 'utf8'),
    )) {
      const { stdout, stderr, exitCode } = type(line)
      const errors = stderr.replace(/^(?=.)/gm, '! ')
      expect(stdout + errors + (exitCode === 0 ? '' : `= ${exitCode}\n`), line).toBe(expected)
    }
  })
}
