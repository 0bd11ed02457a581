// npm run type -- LINE …: types lines at a fresh cluster, one after the other, and prints what they
// answer. `--workers N` for more than one worker; `@5s` lets time pass.
import { parseGoDuration } from '../../api/machinery/go-duration'
import { readDescriptions } from '../../hosts/server/descriptions'
import { scenario } from '../scenario/scenario'
import { workstationAt } from './workstation'

const words = process.argv.slice(2)
const workers = words[0] === '--workers' ? Number(words.splice(0, 2)[1]) : 1
readDescriptions()
const lab = scenario({ workers })
lab.boot()
const { type } = workstationAt(lab)
for (const line of words) {
  process.stdout.write(`$ ${line}\n`)
  if (line.startsWith('@')) {
    lab.advance(Number(parseGoDuration(line.slice(1))))
    continue
  }
  const { stdout, stderr, exitCode } = type(line)
  process.stdout.write(stdout)
  process.stderr.write(stderr)
  if (exitCode !== 0) process.stdout.write(`[exit code ${exitCode}]\n`)
}
