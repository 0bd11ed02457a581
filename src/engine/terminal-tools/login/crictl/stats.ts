// `crictl stats`, after `ContainerStats` in cmd/crictl of kubernetes-sigs/cri-tools.
import { wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { formatColumns } from '../programs/columns'
import { type CrictlCommand, containersOf, formatSize, matchesLabels, truncateId } from './call'
import { labelsOf } from './containers'

export const stats: CrictlCommand = {
  rules: {
    short: 'ao:p:s:w',
    long: { all: 'a', id: ':', label: ':', output: 'o', pod: 'p', seconds: 's', watch: 'w' },
    ignored: 'a o w',
    operandsMax: 1,
    usage: '[command options] [ID]',
  },
  *run({ process, cri, options }) {
    const sampleTime = seconds(Math.max(1, Math.floor(Number(options.value('s'))) || 1))
    const ids = containersOf(cri)
      .filter(({ id }) => id.startsWith(options.value('id') ?? options.operands[0] ?? ''))
      .filter(({ sandboxId }) => sandboxId.startsWith(options.value('p') ?? ''))
      .filter((status) => matchesLabels(options, labelsOf(cri, status)))
      .map(({ id }) => id)
    const sample = () =>
      cri
        .stats()
        .pods.flatMap(({ containers }) => containers)
        .filter(({ id }) => ids.includes(id))
    const before = new Map(sample().map(({ id, cpuMicros }) => [id, cpuMicros]))
    yield* wait(process.computer.sleep(sampleTime))
    const rows = sample()
      .filter(({ id }) => before.has(id))
      .sort((a, b) => (a.id < b.id ? -1 : 1))
      .map(({ id, name, cpuMicros, workingSetBytes }) => [
        truncateId(id),
        name,
        (((cpuMicros - (before.get(id) as number)) / sampleTime) * 100).toFixed(2),
        formatSize(workingSetBytes, 4),
        formatSize(cri.containerUsage(id).rootfsBytes, 4),
      ])
    yield* process.print(formatColumns([['CONTAINER', 'NAME', 'CPU %', 'MEM', 'DISK'], ...rows]))
  },
}
