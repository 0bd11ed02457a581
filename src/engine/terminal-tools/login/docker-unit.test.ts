import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'

const lab = scenario({ masters: 1, workers: 1, runtimes: ['docker'] })
const run = (line: string) => workstationAt(lab).type(`ssh worker-1 sudo ${line}`)

beforeAll(() => void lab.boot())

it('runs cri-dockerd as cri-docker.service', () => {
  expect(run('systemctl status cri-docker').stdout).toMatch(
    /cri-docker\.service; enabled.*Main PID: \d+ \(cri-dockerd\)/s,
  )
  expect(run('journalctl -u cri-docker').stdout).toMatch(/ cri-dockerd\[\d+\]/)
  expect(run('systemctl status cri-docker.socket').stderr).toContain("doesn't simulate")
})

it.each(['cri-docker.service', 'cri-docker.socket', 'cri-dockerd'])(
  'stops and starts %s',
  (unit) => {
    run(`systemctl stop ${unit}`)
    expect(run('systemctl is-active cri-docker').stdout).toBe('inactive\n')
    run(`systemctl start ${unit}`)
    expect(run('systemctl is-active cri-docker').stdout).toBe('active\n')
  },
)
