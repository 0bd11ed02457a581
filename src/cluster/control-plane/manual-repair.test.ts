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
  const name = 'kube-apiserver-master-2'
  expect(type(`kubectl get pod -n kube-system ${name} --no-headers`).stdout).toMatch(
    /CrashLoopBackOff|Error/,
  )
  expect(type(`kubectl logs -n kube-system ${name}`).stdout).toBe(
    'Error: unknown flag: --no-such-flag\n',
  )
  expect(type('ssh master-2 sudo crictl ps -a').stdout).toMatch(/Exited +kube-apiserver/)
  type(`ssh master-2 sudo sed -i /no-such-flag/d ${manifest}`)
  lab.advance(seconds(30))
  expect(type(`kubectl get pod -n kube-system ${name} --no-headers`).stdout).toMatch(/Running/)
  type(`ssh master-2 sudo mv ${manifest} /root/`)
  lab.advance(seconds(30))
  expect(type(`kubectl get pod -n kube-system ${name}`).stderr).toMatch(/not found/)
  type(`ssh master-2 sudo mv /root/kube-apiserver.yaml ${manifest}`)
  lab.advance(seconds(40))
  expect(type(`kubectl get pod -n kube-system ${name} --no-headers`).stdout).toMatch(/Running/)
})
