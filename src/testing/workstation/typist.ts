import type { Scenario } from '../scenario/scenario'
import { workstationAt } from './workstation'

interface Typist {
  /** Runs a command line and returns its standard output. Fails the scenario if the line fails. */
  run(line: string): string
  /** Runs a command line and returns its standard error. Fails the scenario if the line succeeds. */
  runFailing(line: string): string
}

/** A user at the workstation who checks the exit code of every command line. */
export function typistAt(lab: Scenario): Typist {
  const { type } = workstationAt(lab)
  const check = (line: string, shouldSucceed: boolean) => {
    const result = type(line)
    const { exitCode, stdout, stderr } = result
    if ((exitCode === 0) === shouldSucceed) return result
    return lab.fail(`${line}: exit code ${exitCode}\n${stdout}${stderr}`)
  }
  return {
    run: (line) => check(line, true).stdout,
    runFailing: (line) => check(line, false).stderr,
  }
}
