// `npm run type -- LINE …` runs command lines in order on a new cluster's workstation, and prints
// their output. `--workers N` sets the number of workers (default 1), and a line such as `@5s`
// advances virtual time.
import { parseGoDuration } from '../../api/machinery/go-duration'
import { registerDescriptionsLoader } from '../../hosts/server/descriptions'
import { scenario } from '../scenario/scenario'
import { workstationAt } from './workstation'

const args = process.argv.slice(2)
const workers = args[0] === '--workers' ? Number(args.splice(0, 2)[1]) : 1
registerDescriptionsLoader()
const lab = scenario({ workers })
lab.boot()
const { type } = workstationAt(lab)
for (const line of args) {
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
