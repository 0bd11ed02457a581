import type { Task } from '../../../sim/task'
import { refusedGap } from '../../../std/gap'
import { reportGap } from '../../../userland/shell/options'
import type { Process } from '../../../userland/shell/process'
import { packageVersion, readInstalled } from './database'

const header = `Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version      Architecture Description
+++-==============-============-============-=================================
`
const descriptions = {
  kubeadm: 'Command-line utility for administering a Kubernetes cluster',
  kubectl: 'Command-line utility for interacting with a Kubernetes cluster',
  kubelet: 'Node agent for Kubernetes clusters',
}

export function* dpkg(process: Process): Task<number> {
  const [, action = '', ...patterns] = process.args
  const isSelected = (name: string) =>
    patterns.length === 0 ||
    patterns.some((it) => (it.endsWith('*') ? name.startsWith(it.slice(0, -1)) : name === it))
  const packages = readInstalled(process.files).filter(({ name }) => isSelected(name))
  if (action === '--print-architecture') yield* process.print('amd64\n')
  else if (/^(-l|--list)$/.test(action) && packages.length > 0) {
    const rows = packages.map(
      ({ name, release, isHeld }) =>
        `${isHeld ? 'h' : 'i'}i  ${name.padEnd(15)}${packageVersion(release).padEnd(13)}amd64        ${descriptions[name]}\n`,
    )
    yield* process.print(header + rows.join(''))
  } else {
    yield* reportGap(
      process,
      refusedGap(
        'option',
        ['dpkg', action, ...patterns].join(' '),
        'Kubarium simulates only --print-architecture, and --list of the installed Kubernetes packages',
      ),
    )
    return 1
  }
  return 0
}
