import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import { scenario } from '../../testing/scenario/scenario'
import { workstationAt } from '../../testing/workstation/workstation'

it('an API server that fails to start can be diagnosed and repaired over ssh', () => {
  const lab = scenario({ workers: 1 })
  lab.boot()
  const { type } = workstationAt(lab)
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
  const sed = "sudo sed -i 's/- kube-apiserver$/&\\n    - --no-such-flag/'"
  expect(type(`ssh master-2\n${sed} ${manifest}\nexit`)).toMatchObject({ stderr: '' })
  lab.advance(seconds(60))
  const node = () => type('kubectl get node master-2 --no-headers').stdout
  expect(node()).toMatch(/ NotReady/)
  expect(type("ssh master-2 'cat /var/log/pods/*apiserver*/*/*.log'").stdout).toContain(
    'Error: unknown flag: --no-such-flag\n',
  )
  expect(type('ssh master-2 sudo crictl ps -a').stdout).toMatch(/Exited +kube-apiserver/)
  type(`ssh master-2 sudo sed -i /no-such-flag/d ${manifest}`)
  lab.advance(seconds(30))
  expect(node()).toMatch(/ Ready/)
  type(`ssh master-2 sudo mv ${manifest} /root/`)
  lab.advance(seconds(60))
  expect(node()).toMatch(/ NotReady/)
  type(`ssh master-2 sudo mv /root/kube-apiserver.yaml ${manifest}`)
  lab.advance(seconds(40))
  expect(node()).toMatch(/ Ready/)
  expect(type('kubectl get pod -n kube-system kube-apiserver-master-2').stdout).toMatch(
    /1\/1 +Running/,
  )
})
